//! Generates the protocols' `NOTES` from the glossary, and the list of the Wallet arena's SQL files.

// `format.rs` imports `faultline_kernel::text`. This alias resolves that to the copy below.
extern crate self as faultline_kernel;

#[allow(dead_code, unreachable_pub, reason = "the library uses the rest")]
#[path = "src/glossary/format.rs"]
mod glossary;

use std::collections::BTreeMap;
use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::{env, fs, io};

/// A minimal copy of the kernel's `text` module. As a build dependency, the kernel would be compiled twice.
mod text {
    #[derive(Clone, Copy, Debug, PartialEq)]
    pub(crate) struct Text {
        pub(crate) en: &'static str,
        pub(crate) zh: &'static str,
    }

    impl Text {
        pub(crate) const fn new(en: &'static str, zh: &'static str) -> Text {
            Text { en, zh }
        }
    }
}

fn main() -> io::Result<()> {
    let out = PathBuf::from(env::var("OUT_DIR").map_err(io::Error::other)?);
    let is_page = env::var("CARGO_CFG_TARGET_ARCH").is_ok_and(|arch| arch == "wasm32");
    let is_loaded_later = is_page && env::var_os("CARGO_FEATURE_BROWSER").is_some();
    // `cfg(small)` marks the size-optimised release build of the page. It is not set for the web worker.
    println!("cargo::rustc-check-cfg=cfg(small)");
    if is_loaded_later && env::var("OPT_LEVEL").is_ok_and(|level| level == "z") {
        println!("cargo::rustc-cfg=small");
    }
    write_glossary(&out, is_loaded_later)?;
    fs::write(out.join("recipes.rs"), recipes(is_loaded_later)?)
}

/// Joins the `.terms` files, and lists each module's limits and terms for its `NOTES`.
fn write_glossary(out: &Path, is_loaded_later: bool) -> io::Result<()> {
    println!("cargo::rerun-if-changed=src/glossary");
    let mut joined = String::new();
    for path in paths("src/glossary")? {
        if path.extension().is_some_and(|extension| extension == "terms") {
            joined += &fs::read_to_string(path)?;
        }
    }
    fs::write(out.join("glossary.terms"), if is_loaded_later { "" } else { &joined })?;
    let mut lists = BTreeMap::<&str, [String; 2]>::new();
    let glossary = glossary::read(joined.leak());
    for (module, limit) in glossary.limits {
        let _ = writeln!(lists.entry(module).or_default()[0], "{limit:?},");
    }
    for term in glossary.terms {
        let list = &mut lists.entry(term.module).or_default()[1];
        let _ = writeln!(list, "({:?}, {:?}),", term.name, term.meaning);
    }
    for (module, lists) in lists {
        let [limits, terms] = if is_loaded_later { Default::default() } else { lists };
        let folder = out.join("terms").join(module);
        fs::create_dir_all(&folder)?;
        let notes = format!("Notes {{ limits: &[{limits}], glossary: &[{terms}] }}");
        fs::write(folder.join("notes.rs"), notes)?;
    }
    Ok(())
}

/// Generates the list of the Wallet arena's SQL files, each with its parsed form from `parsed.txt`, so that the page
/// can run them without the parser. A test in `wallet/source.rs` keeps `parsed.txt` up to date.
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
        // A new file has no line in `parsed.txt` until the test in `wallet/source.rs` has been built and run.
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
