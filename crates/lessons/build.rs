//! Lists the built-in scripts and listings.

use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::{env, fs, io};

/// A listing stands beside its protocol.
const PROTOCOLS: &str = "../protocols/src/protocols";
/// The page's program has this lesson. `.ci/hooks/lessons` writes the others into `lessons.txt`.
const FIRST_LESSON: &str = "the-lock-that-expired";
/// The listing of that lesson, and the files that it includes.
const FIRST_LISTINGS: &[&str] = &["lock/redis", "lock/pay"];

fn main() -> io::Result<()> {
    let out = PathBuf::from(env::var("OUT_DIR").map_err(io::Error::other)?);
    let is_page = env::var("CARGO_CFG_TARGET_ARCH").is_ok_and(|arch| arch == "wasm32");
    let is_loaded_later = is_page && env::var_os("CARGO_FEATURE_BROWSER").is_some();
    println!("cargo::rerun-if-changed={PROTOCOLS}");
    let listings = listings(Path::new(PROTOCOLS), is_loaded_later)?;
    fs::write(out.join("listings.rs"), format!("&[\n{listings}]"))?;
    fs::write(out.join("scripts.rs"), scripts(is_page, is_loaded_later)?)
}

/// Lists the scripts in `src/scripts/`, so that a new one is a new file and nothing else.
fn scripts(is_page: bool, is_loaded_later: bool) -> io::Result<String> {
    println!("cargo::rerun-if-changed=src/scripts");
    let mut list = String::from("&[\n");
    for file in paths("src/scripts")? {
        let name = file.file_name().unwrap_or_default();
        let Some(name) = name.to_str().and_then(|name| name.strip_suffix(".script")) else {
            continue;
        };
        // A number before the name is its place among the lessons.
        let id = name.trim_start_matches(|c: char| c.is_ascii_digit()).trim_start_matches('-');
        let mut text = fs::read_to_string(&file)?;
        // The page offers lessons and recipes, and shows no comments. Its size counts.
        if is_page {
            if !text.contains("\nteaser ") {
                continue;
            }
            text = text
                .lines()
                .filter(|line| !line.starts_with('#'))
                .fold(String::new(), |all, line| all + line + "\n");
        }
        let protocol = text.lines().find_map(|line| line.strip_prefix("run ")).unwrap_or_default();
        let text = if is_loaded_later && id != FIRST_LESSON { "" } else { &text };
        let _ = writeln!(list, "BuiltIn {{ id: {id:?}, protocol: {protocol:?}, text: {text:?} }},");
    }
    Ok(list + "]")
}

/// Lists the `.listing` files below a folder of [`PROTOCOLS`], each under its arena and its own name.
fn listings(folder: &Path, is_loaded_later: bool) -> io::Result<String> {
    let mut list = String::new();
    for path in paths(folder)? {
        if path.is_dir() {
            list += &listings(&path, is_loaded_later)?;
        } else if path.extension().is_some_and(|extension| extension == "listing") {
            let [arena, stem] =
                [path.iter().nth(Path::new(PROTOCOLS).iter().count()), path.file_stem()]
                    .map(Option::unwrap_or_default);
            let name = format!("{}/{}", arena.display(), stem.display());
            if !is_loaded_later || FIRST_LISTINGS.contains(&name.as_str()) {
                let _ = writeln!(list, "({name:?}, {:?}),", fs::read_to_string(&path)?);
            }
        }
    }
    Ok(list)
}

/// Lists the files and folders in a folder, in order.
fn paths(folder: impl AsRef<Path>) -> io::Result<Vec<PathBuf>> {
    let entries = fs::read_dir(folder)?.map(|entry| Ok(entry?.path()));
    let mut paths = entries.collect::<io::Result<Vec<_>>>()?;
    paths.retain(|path| !path.file_name().unwrap_or_default().to_string_lossy().starts_with('.'));
    paths.sort();
    Ok(paths)
}
