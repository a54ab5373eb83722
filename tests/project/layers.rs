//! Imports run one way, and only the page uses the browser. Cargo enforces this between crates; here are the layers inside them.

use std::fs;
use std::path::{Path, PathBuf};

/// A top-level module, with those of its own crate that it may use.
type Layer = (&'static str, &'static [&'static str]);

/// The layer of all that a crate's list does not name: its other modules, and the items of its `lib.rs`.
const CORE: &str = "the crate's core";

/// The source folders that have several layers.
const LAYERS: &[(&str, &[Layer])] = &[
    (
        "crates/kernel/src",
        &[
            ("text", &[]),
            (CORE, &["text"]),
            ("sorted", &[]),
            ("phrase", &[CORE, "text"]),
            ("services", &[CORE, "sorted", "text"]),
        ],
    ),
    ("crates/checker/src", &[("linearizability", &[]), ("parallel", &[]), (CORE, &["parallel"])]),
    ("crates/arenas/src", &[("ledger", &[]), (CORE, &["ledger"])]),
    (
        "crates/engine/src",
        &[
            ("figure", &[]),
            ("own_names", &[]),
            ("catalog", &["own_names"]),
            (CORE, &["own_names", "catalog"]),
            ("fix", &["catalog", CORE]),
            ("experiments", &[CORE]),
            ("words", &["figure", "own_names", "catalog", CORE, "fix"]),
            ("judge", &["catalog", CORE, "fix", "words"]),
        ],
    ),
    (
        "crates/lessons/src",
        &[
            ("scripts", &[]),
            ("listings", &["scripts"]),
            ("mistakes", &["scripts", "listings"]),
            (CORE, &["scripts", "listings", "mistakes"]),
        ],
    ),
    (
        "crates/pictures/src",
        &[
            ("breaches", &[]),
            ("faults", &[]),
            ("key_moments", &["faults"]),
            ("explanation", &["faults", "key_moments"]),
            ("typeset", &[]),
            ("slide_fit", &["typeset"]),
            ("scene", &["breaches", "explanation", "faults", "key_moments", "typeset"]),
            ("stage", &["breaches", "scene", "typeset"]),
            ("own_names_tests", &["explanation", "key_moments", "scene", "stage"]),
        ],
    ),
    (
        "crates/player/src",
        &[
            ("encoding", &[]),
            ("base", &["encoding"]),
            ("widgets", &["encoding", "base"]),
            ("player", &["encoding", "base", "widgets"]),
            ("questions", &["encoding", "base", "widgets", "player"]),
        ],
    ),
    (
        "src",
        &[
            ("mutated", &[]),
            ("protocols", &[]),
            ("interpreters", &[]),
            ("class", &[]),
            ("page", &["mutated", "interpreters", "class"]),
            ("cli", &["mutated", "class", "page"]),
        ],
    ),
];

/// The folders of `src/page`. Each may use only those before it.
const PAGE_LAYERS: [&str; 2] = ["sections", "shell"];

const BROWSER: [&str; 5] = ["web_sys", "js_sys", "gloo", "yew", "wasm_bindgen"];

pub(super) fn path(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(name)
}

pub(super) fn read(file: &Path) -> String {
    fs::read_to_string(file).unwrap_or_else(|why| panic!("{}: {why}", file.display()))
}

/// Lists the Rust files at or below a path.
pub(super) fn sources(path: &Path) -> Vec<PathBuf> {
    if path.is_dir() {
        let entries = fs::read_dir(path).expect("a readable folder").flatten();
        entries.flat_map(|entry| sources(&entry.path())).collect()
    } else {
        Vec::from_iter(path.extension().is_some_and(|it| it == "rs").then(|| path.to_owned()))
    }
}

/// Lists the files of a crate's library, each with its top-level module.
fn modules(folder: &str) -> Vec<(String, PathBuf)> {
    let with_module = |file: PathBuf| {
        let top = file.strip_prefix(path(folder)).ok()?.iter().next()?.to_str()?;
        let module = top.trim_end_matches(".rs").to_owned();
        (!["lib", "main", "bin"].contains(&module.as_str())).then_some((module, file))
    };
    sources(&path(folder)).into_iter().filter_map(with_module).collect()
}

/// Splits the path at the start of `text` into its names.
fn names(text: &str) -> (Vec<&str>, &str) {
    let end = text.find(|c: char| !c.is_alphanumeric() && !"_:".contains(c)).unwrap_or(text.len());
    (text[..end].split(':').filter(|name| !name.is_empty()).collect(), &text[end..])
}

/// Lists the paths after `crate::` in a source, except in comments. `crate::a::{b, c}` gives two.
fn own_paths(source: &str) -> Vec<Vec<String>> {
    let code: Vec<_> = source.lines().filter(|line| !line.trim_start().starts_with("//")).collect();
    let mut paths = Vec::new();
    for text in code.join("\n").split("crate::").skip(1) {
        let (start, rest) = names(text);
        let group = rest.strip_prefix('{').and_then(|group| group.split('}').next());
        let members = group.unwrap_or_default().trim().trim_end_matches(',').split(',');
        for member in members {
            let path = start.iter().copied().chain(names(member.trim()).0);
            paths.push(path.map(str::to_owned).collect::<Vec<_>>());
        }
    }
    paths.retain(|path| !path.is_empty());
    paths
}

/// Returns a layer that `source`, a file of `module`, uses and may not use.
fn forbidden_layer(layers: &[Layer], module: &str, source: &str) -> Option<&'static str> {
    let find = |name: &str| layers.iter().find(|layer| layer.0 == name);
    let layer = |name: &str| find(name).or_else(|| find(CORE));
    let (own, may) =
        layer(module).unwrap_or_else(|| panic!("say in this test what `{module}` may use"));
    let mut used = own_paths(source).into_iter().filter_map(|path| Some(layer(&path[0])?.0));
    used.find(|other| other != own && !may.contains(other))
}

/// Returns a source without its comments, its strings and its block of tests.
fn plain_code(source: &str) -> String {
    let (mut code, mut rest) = (String::new(), source);
    while let Some(first) = rest.chars().next() {
        let after = |start: usize, end: &str| rest[start..].split_once(end).unwrap_or_default().1;
        rest = match first {
            '/' if rest.starts_with("//") => after(2, "\n"),
            'r' if rest.starts_with("r#\"") => after(3, "\"#"),
            '\'' if rest.starts_with("'\"'") => &rest[3..],
            'm' if rest.starts_with("mod tests {") => after(0, "\n}"),
            '"' => {
                let mut is_escaped = false;
                let is_end = |c| {
                    let is_end = c == '"' && !is_escaped;
                    is_escaped = c == '\\' && !is_escaped;
                    is_end
                };
                rest[1..].split_once(is_end).expect("a closed string").1
            }
            _ => {
                code.push(first);
                &rest[first.len_utf8()..]
            }
        };
    }
    code
}

/// Lists what a file of `src/page`, such as `sections/crumb.rs`, has against the page's layers.
fn page_violations(file: &str, source: &str) -> Vec<String> {
    let (code, own) = (plain_code(source), file.split('/').next().unwrap_or_default());
    let rank = |name: &str| PAGE_LAYERS.iter().position(|layer| *layer == name);
    assert!(rank(own).is_some(), "say in this test what `{own}` may use");
    let to_page = "super::".repeat(file.trim_end_matches("/mod.rs").split('/').count());
    let paths = own_paths(&code.replace(&to_page, "crate::page::"));
    // What `page` itself exports may come from any layer.
    let is_below = |name: &String| rank(name).is_some_and(|used| Some(used) <= rank(own));
    let upward = paths.iter().filter(|path| path[0] == "page" && !path.get(1).is_none_or(is_below));
    let mut found: Vec<_> = upward.map(|path| path.join("::")).collect();
    let mut words = code.split(|c: char| !c.is_alphanumeric() && c != '_');
    if own != "shell" && words.any(|word| word == "State") {
        found.push("State".to_owned());
    }
    found
}

#[test]
fn imports_run_one_way() {
    for (folder, layers) in LAYERS {
        for (module, file) in modules(folder) {
            let used = forbidden_layer(layers, &module, &read(&file));
            assert_eq!(used, None, "{} may not use that layer", file.display());
        }
    }
    let engine = LAYERS.iter().find(|(folder, _)| folder.contains("engine")).expect("its layers").1;
    assert_eq!(forbidden_layer(engine, "replay", "use crate::{Script, fix};"), Some("fix"));
    assert_eq!(forbidden_layer(engine, "catalog", "use crate::Timeline;"), Some(CORE));
}

#[test]
fn the_page_keeps_its_layers_and_only_the_shell_knows_its_state() {
    let mut found = Vec::new();
    for file in sources(&path("src/page")) {
        let name = file.strip_prefix(path("src/page")).expect("a file in it").to_string_lossy();
        if name != "mod.rs" && !name.contains("tests") && !name.contains("testing") {
            found.extend(
                page_violations(&name, &read(&file)).iter().map(|what| format!("{name}: {what}")),
            );
        }
    }
    assert_eq!(found, Vec::<String>::new());
    let wrong = "use crate::page::{sections, shell}; use super::Next; fn f(_: State) {}";
    assert_eq!(page_violations("sections/mod.rs", wrong), ["page::shell", "page::Next", "State"]);
    let right = "use super::shell; f(\"State\"); // State
mod tests {
    State
}";
    assert_eq!(page_violations("sections/crumb.rs", right), Vec::<String>::new());
}

/// Through such a method, the player could call a higher layer without an import.
#[test]
fn only_the_players_folder_adds_methods_to_it() {
    for (_, file) in modules("crates/player/src").iter().filter(|(module, _)| module != "player") {
        let code = plain_code(&read(file));
        let mut implemented = code.split("impl ").filter_map(|text| names(text).0.pop());
        assert!(!implemented.any(|it| ["Player", "PageCx"].contains(&it)), "{}", file.display());
    }
}

#[test]
fn the_diagram_of_the_architecture_shows_every_crate_and_only_real_dependencies() {
    let page = read(&path("ARCHITECTURE.md")).replace(" -.-> ", " --> ");
    let arrows: Vec<_> = page.lines().filter_map(|line| line.trim().split_once(" --> ")).collect();
    for (user, used) in &arrows {
        let folder = if *user == "app" { path("") } else { path("crates").join(user) };
        let manifest = read(&folder.join("Cargo.toml"));
        for used in used.split(" & ") {
            let lines = [".workspace", " = { workspace"].map(|it| format!("faultline-{used}{it}"));
            assert!(lines.iter().any(|line| manifest.contains(line)), "{user} --> {used}");
        }
    }
    for entry in fs::read_dir(path("crates")).expect("a readable folder").flatten() {
        let mut used = arrows.iter().flat_map(|(_, used)| used.split(" & "));
        assert!(used.any(|name| entry.file_name() == name), "no arrow leads to {entry:?}");
    }
}

#[test]
fn only_the_page_knows_the_browser() {
    let app = modules("src").into_iter();
    let app = app.filter(|(module, _)| !["page", "interpreters"].contains(&module.as_str()));
    let mut libraries = sources(&path("crates"));
    libraries.retain(|file| !file.starts_with(path("crates/player")));
    for file in app.map(|(_, file)| file).chain(libraries) {
        let source = read(&file);
        for name in BROWSER {
            assert!(!source.contains(&format!("{name}::")), "{} names {name}", file.display());
        }
    }
}

/// Under their own harness, the compiler drops a function with this attribute without a warning.
#[test]
fn comparisons_have_no_test_attribute() {
    for file in sources(&path("tests/fidelity")) {
        assert!(!read(&file).contains("#[test]"), "{}: list it in main.rs instead", file.display());
    }
}
