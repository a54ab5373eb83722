//! The manual shows the smallest lock, and says where to begin in the other arenas. No other code may name a
//! protocol.

use std::fs;
use std::path::{Path, PathBuf};

use faultline_arenas::ARENAS;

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
    let list = read(&format!("crates/protocols/src/{arena}/mod.rs"));
    list.lines().filter_map(|line| Some(line.trim().split_once(" = (\"")?.0.to_owned())).collect()
}

#[test]
fn the_manual_shows_the_smallest_lock_and_where_the_other_arenas_begin() {
    let first_page = read("src/lib.rs").replace("//! ", "").replace("//!", "");
    assert!(
        matches!(&quoted()[..], [lock] if first_page.contains(lock)),
        "the library shows another lock"
    );
    let manual = read("docs/writing-a-protocol.md");
    let linked = |arena: &str| {
        let files = manual.split("](../").filter_map(|link| Some(link.split_once(')')?.0));
        let mut its =
            files.filter(|file| file.starts_with(&format!("crates/protocols/src/{arena}/")));
        its.any(|file| root().join(file).is_file())
    };
    let missing: Vec<&str> =
        ARENAS[1..].iter().map(|arena| arena.id).filter(|id| !linked(id)).collect();
    assert_eq!(missing, Vec::<&str>::new());
}

/// Tables of content, which a new protocol need not join: examples and ready-made runs.
const MAY_NAME_PROTOCOLS: [&str; 5] = [
    "code/examples/mod.rs",
    "rush/presets.rs",
    "playground/choice.rs",
    "playground/view/featured.rs",
    "player/opening.rs",
];

#[test]
fn no_view_knows_a_protocol_an_arena_or_a_verb_by_its_name() {
    let (mut sources, mut found) = (Vec::new(), Vec::new());
    for folder in
        ["src/page", "crates/player/src", "crates/pictures/src", "crates/engine/src/words"]
    {
        files(&root().join(folder), &mut sources);
    }
    sources.retain(|path| {
        let path = path.strip_prefix(root()).expect("a path in the project");
        let is_test = path.to_string_lossy().contains("tests");
        !is_test && !MAY_NAME_PROTOCOLS.iter().any(|file| path.ends_with(file))
    });
    let mut names = vec!["verb.name == \"".to_owned(), "catalog::find(\"".to_owned()];
    for entry in faultline_engine::catalog::all() {
        let (arena, id) = (entry.arena.id, entry.id);
        names.extend([
            format!("\"{arena}/{id}\""),
            format!("id == \"{arena}\""),
            format!("id == \"{id}\""),
        ]);
        // A list of ids has no comparison, but few ids are also plain words.
        names.extend(id.contains('-').then(|| format!("\"{id}\"")));
    }
    names.sort();
    names.dedup();
    for path in sources {
        let text = fs::read_to_string(&path).expect("a readable source");
        let code = text.split("mod tests {").next().unwrap_or_default();
        let quoting: String = code.lines().filter(|line| line.contains('"')).collect();
        let named = names.iter().filter(|name| quoting.contains(*name));
        found.extend(named.map(|name| format!("{name} in {}", path.display())));
    }
    assert_eq!(found, Vec::<String>::new());
}

#[test]
fn a_protocol_is_named_in_its_own_files_and_in_the_list() {
    let (mut sources, mut elsewhere) = (Vec::new(), Vec::new());
    files(&root().join("src"), &mut sources);
    files(&root().join("crates"), &mut sources);
    let texts: Vec<_> =
        sources.iter().map(|path| fs::read_to_string(path).expect("a source")).collect();
    for arena in ARENAS.iter().map(|arena| arena.id) {
        let modules = modules(arena);
        assert!(!modules.is_empty(), "{arena}");
        let folder = root().join("crates/protocols/src").join(arena);
        for (path, text) in sources.iter().zip(&texts).filter(|(_, text)| text.contains(arena)) {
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
