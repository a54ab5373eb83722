//! Generates the list of the Wallet arena's SQL files.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::{env, fs, io};

fn main() -> io::Result<()> {
    let out = PathBuf::from(env::var("OUT_DIR").map_err(io::Error::other)?);
    let is_page = env::var("CARGO_CFG_TARGET_ARCH").is_ok_and(|arch| arch == "wasm32");
    fs::write(out.join("recipes.rs"), recipes(is_page)?)
}

/// Lists the files, each with its parsed form from `parsed.txt`, so that the page
/// can run them without the parser. A test in `wallet/files.rs` keeps `parsed.txt` up to date.
fn recipes(is_page: bool) -> io::Result<String> {
    const FOLDER: &str = "src/wallet/recipes";
    // The folder has stories and listings too, which the page's program lacks. A new recipe gets there by `parsed.txt`.
    println!("cargo::rerun-if-changed={FOLDER}{}", if is_page { "/parsed.txt" } else { "" });
    let parsed = fs::read_to_string(Path::new(FOLDER).join("parsed.txt"))?;
    let parsed: BTreeMap<_, _> = parsed.lines().filter_map(|line| line.split_once(' ')).collect();
    let mut list = String::from("&[\n");
    for file in paths(FOLDER)? {
        let name = file.file_name().unwrap_or_default();
        let Some(name) = name.to_str().and_then(|name| name.strip_suffix(".sql")) else { continue };
        println!("cargo::rerun-if-changed={}", file.display());
        let text = fs::read_to_string(&file)?;
        // A new file has no line in `parsed.txt` until the test in `wallet/files.rs` has been built and run.
        let read = parsed.get(name).unwrap_or(&"[&[], &[]]");
        let _ = writeln!(list, "File {{ name: {name:?}, text: {text:?}, read: {read} }},");
    }
    Ok(list + "]")
}

/// Lists a folder's entries in sorted order, without the hidden ones.
fn paths(folder: impl AsRef<Path>) -> io::Result<Vec<PathBuf>> {
    let entries = fs::read_dir(folder)?.map(|entry| Ok(entry?.path()));
    let mut paths = entries.collect::<io::Result<Vec<_>>>()?;
    paths.retain(|path| !path.file_name().unwrap_or_default().to_string_lossy().starts_with('.'));
    paths.sort();
    Ok(paths)
}
