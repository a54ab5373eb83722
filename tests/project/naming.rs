//! The manual shows the smallest lock, and says where to begin in the other arenas. No other code may name a
//! protocol.

use std::fs;
use std::path::{Path, PathBuf};

use faultline::protocols::ARENAS;

fn root() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR"))
}

fn read(path: &str) -> String {
    fs::read_to_string(root().join(path)).unwrap_or_else(|why| panic!("{path}: {why}"))
}

/// The manual's Rust blocks.
fn quoted() -> Vec<String> {
    let manual = read("docs/writing-a-protocol.md");
    let blocks = manual.split("```rust\n").skip(1);
    blocks.map(|block| block.split("```").next().unwrap_or_default().to_owned()).collect()
}

fn files(folder: &Path, found: &mut Vec<PathBuf>) {
    for entry in fs::read_dir(folder).expect("a readable folder").flatten() {
        let path = entry.path();
        if path.is_dir() {
            files(&path, found);
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            found.push(path);
        }
    }
}

/// The modules of an arena's protocols, from its list.
fn modules(arena: &str) -> Vec<String> {
    let list = read(&format!("crates/protocols/src/protocols/{arena}/mod.rs"));
    list.lines().filter_map(|line| Some(line.trim().split_once(" = (\"")?.0.to_owned())).collect()
}

#[test]
fn the_manual_shows_the_smallest_lock_and_where_the_other_arenas_begin() {
    let blocks = quoted();
    let list = read("crates/protocols/src/protocols/lock/mod.rs");
    assert!(list.lines().any(|line| line.trim() == blocks[0].trim()), "{}", blocks[0]);
    assert_eq!(blocks[1..], [read("crates/protocols/src/protocols/lock/none.rs")]);
    let manual = read("docs/writing-a-protocol.md");
    let linked = |arena: &str| {
        let files = manual.split("](../").filter_map(|link| Some(link.split_once(')')?.0));
        let mut its = files
            .filter(|file| file.starts_with(&format!("crates/protocols/src/protocols/{arena}/")));
        its.any(|file| root().join(file).is_file())
    };
    let missing: Vec<&str> =
        ARENAS[1..].iter().map(|arena| arena.id).filter(|id| !linked(id)).collect();
    assert_eq!(missing, Vec::<&str>::new());
}

#[test]
fn a_protocol_is_named_in_its_own_files_and_in_the_list() {
    let (mut sources, mut elsewhere) = (Vec::new(), Vec::new());
    files(&root().join("src"), &mut sources);
    files(&root().join("crates"), &mut sources);
    for arena in ARENAS.iter().map(|arena| arena.id) {
        let modules = modules(arena);
        assert!(!modules.is_empty(), "{arena}");
        let folder = root().join("crates/protocols/src/protocols").join(arena);
        for path in &sources {
            let text = fs::read_to_string(path).expect("a readable source");
            for module in &modules {
                let is_its_own = path.starts_with(folder.join(module))
                    || *path == folder.join(module).with_extension("rs");
                if !is_its_own && text.contains(&format!("{arena}::{module}::")) {
                    elsewhere.push(format!("{arena}::{module} in {}", path.display()));
                }
            }
        }
    }
    assert_eq!(elsewhere, Vec::<String>::new());
}
