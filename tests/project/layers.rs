//! Imports run one way, and only the app uses the browser. Cargo enforces this between crates; here are the layers inside them.

use std::fs;
use std::path::{Path, PathBuf};

/// A top-level module, with those of its own crate that it may use.
type Layer = (&'static str, &'static [&'static str]);

/// The source folders that have several top-level modules.
const LAYERS: &[(&str, &[Layer])] = &[
    (
        "crates/kernel/src",
        &[
            ("text", &[]),
            ("kernel", &["text"]),
            ("sorted", &[]),
            ("phrase", &["kernel", "text"]),
            ("services", &["kernel", "sorted", "text"]),
        ],
    ),
    (
        "crates/checker/src",
        &[("linearizability", &[]), ("parallel", &[]), ("checker", &["parallel"])],
    ),
    ("crates/protocols/src", &[("glossary", &[]), ("ledger", &[]), ("protocols", &["ledger"])]),
    (
        "crates/engine/src",
        &[
            ("figure", &[]),
            ("catalog", &[]),
            ("engine", &["catalog"]),
            ("experiments", &["engine"]),
            ("words", &["figure", "catalog", "engine"]),
            ("judge", &["catalog", "engine", "words"]),
        ],
    ),
    (
        "crates/lessons/src",
        &[("scripts", &[]), ("listings", &["scripts"]), ("lessons", &["scripts", "listings"])],
    ),
    (
        "crates/pictures/src",
        &[
            ("breaches", &[]),
            ("faults", &[]),
            ("key_moments", &["faults"]),
            ("explanation", &["faults", "key_moments"]),
            ("scene", &["breaches", "explanation", "faults", "key_moments"]),
            ("stage", &["breaches", "scene"]),
        ],
    ),
    // The app's `lab` is left out: it keeps an old path to what the page draws.
    (
        "src",
        &[
            ("mutated", &[]),
            ("encoding", &[]),
            ("fields", &[]),
            ("interpreters", &[]),
            ("page", &["mutated", "encoding", "fields", "interpreters"]),
            ("cli", &["mutated", "encoding", "page"]),
        ],
    ),
];

const BROWSER: [&str; 5] = ["web_sys", "js_sys", "gloo", "yew", "wasm_bindgen"];

fn path(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(name)
}

fn read(file: &Path) -> String {
    fs::read_to_string(file).unwrap_or_else(|why| panic!("{}: {why}", file.display()))
}

/// Lists the Rust files at or below a path.
fn sources(path: &Path) -> Vec<PathBuf> {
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
        (!["lib", "main", "bin", "lab"].contains(&module.as_str())).then_some((module, file))
    };
    sources(&path(folder)).into_iter().filter_map(with_module).collect()
}

/// Tells whether a source names `crate::module`, except in comments.
fn uses(source: &str, module: &str) -> bool {
    let code = source.lines().filter(|line| !line.trim_start().starts_with("//"));
    code.flat_map(|line| line.split("crate::").skip(1))
        .any(|rest| rest.split(|c: char| !c.is_alphanumeric() && c != '_').next() == Some(module))
}

#[test]
fn imports_run_one_way() {
    for (folder, layers) in LAYERS {
        for (module, file) in modules(folder) {
            let layer = layers.iter().find(|(name, _)| *name == module);
            let (_, may) =
                layer.unwrap_or_else(|| panic!("say in this test what `{module}` may use"));
            let source = read(&file);
            for (other, _) in *layers {
                let is_allowed = *other == module || may.contains(other);
                assert!(
                    is_allowed || !uses(&source, other),
                    "{} may not use `{other}`",
                    file.display()
                );
            }
        }
    }
}

#[test]
fn the_diagram_of_the_architecture_shows_every_crate_and_only_real_dependencies() {
    let page = read(&path("ARCHITECTURE.md"));
    let arrows: Vec<_> = page.lines().filter_map(|line| line.trim().split_once(" --> ")).collect();
    for (user, used) in &arrows {
        let folder = if *user == "app" { path("") } else { path("crates").join(user) };
        let manifest = read(&folder.join("Cargo.toml"));
        for used in used.split(" & ") {
            assert!(manifest.contains(&format!("faultline-{used}.workspace")), "{user} --> {used}");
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
    for file in app.map(|(_, file)| file).chain(sources(&path("crates"))) {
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
