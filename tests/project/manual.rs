//! Runs the manual's commands and scripts, and follows its links. CONTRIBUTING.md has the conventions.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use faultline_engine::Script;

use crate::common::command::{faultline, stderr, stdout};

fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}

fn read(path: &Path) -> String {
    fs::read_to_string(path).unwrap_or_else(|why| panic!("{}: {why}", path.display()))
}

fn pages_in(folder: &str) -> impl Iterator<Item = PathBuf> {
    let paths = fs::read_dir(root().join(folder)).unwrap().map(|entry| entry.unwrap().path());
    paths.filter(|path| path.extension().is_some_and(|extension| extension == "md"))
}

fn pages() -> impl Iterator<Item = PathBuf> {
    let at_the_top =
        ["README.md", "README.zh.md", "CHANGELOG.md", "CONTRIBUTING.md", "ARCHITECTURE.md"];
    let manual = pages_in("docs").chain(pages_in("docs/zh"));
    at_the_top.into_iter().map(|name| root().join(name)).chain(manual)
}

/// Returns a page without its code blocks.
fn prose(page: &Path) -> String {
    read(page).split("```").step_by(2).collect()
}

/// A code block, with the two words after its opening fence.
struct Block {
    language: String,
    name: String,
    text: String,
}

fn blocks() -> Vec<Block> {
    let mut blocks = Vec::new();
    for page in pages() {
        for block in read(&page).split("```").skip(1).step_by(2) {
            let (info, text) = block.split_once('\n').expect("a fence ends its line");
            let (language, name) = info.split_once(' ').unwrap_or((info, ""));
            blocks.push(Block { language: language.into(), name: name.into(), text: text.into() });
        }
    }
    blocks
}

/// Splits a command as a shell would, up to its comment or redirection.
fn words_of(line: &str) -> impl Iterator<Item = &str> {
    // Every second piece stands in quotes, and is one word.
    let words = line.split('"').enumerate().flat_map(|(nth, piece)| match nth % 2 {
        0 => piece.split_whitespace().collect(),
        _ => vec![piece],
    });
    words.take_while(|word| !["#", ">"].contains(word))
}

/// Lists the calls of `program`: their arguments, and the exit code that the manual promises.
fn calls_of(program: &str) -> BTreeSet<(Vec<String>, i32)> {
    let mut calls = BTreeSet::new();
    for line in blocks().iter().filter(|it| it.language == "sh").flat_map(|it| it.text.lines()) {
        let code = line.split_once("# exit ").map_or(0, |(_, code)| code[..1].parse().unwrap());
        let mut words = words_of(line);
        if words.next() == Some(program) {
            calls.insert((words.map(String::from).collect(), code));
        }
    }
    assert!(!calls.is_empty(), "the manual never calls {program}");
    calls
}

/// Makes a folder with the manual's named blocks, and `examples/`.
fn folder_with_files(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(folder.join("examples")).unwrap();
    for file in blocks().iter().filter(|block| block.name.contains('.')) {
        fs::write(folder.join(&file.name), &file.text).unwrap();
        let example = Path::new("examples").join(&file.name);
        if let Ok(text) = fs::read_to_string(root().join(&example)) {
            assert_eq!(text, file.text, "the manual shows another {}", file.name);
            fs::write(folder.join(example), text).unwrap();
        }
    }
    folder
}

#[test]
#[ignore = "thorough"]
fn every_result_that_the_manual_shows_is_printed() {
    let folder = folder_with_files("manual-results");
    let results: Vec<_> =
        blocks().into_iter().filter(|block| block.language == "console").collect();
    assert!(!results.is_empty());
    for Block { text, .. } in results {
        let (command, shown) = text.split_once('\n').expect("a command and its result");
        let arguments = words_of(command.strip_prefix("$ faultline ").expect("our command"));
        let output = stdout(&faultline(&[]).args(arguments).current_dir(&folder).output().unwrap());
        let mut printed = output.lines().map(str::trim_end);
        for line in shown.lines().filter(|line| line.trim() != "…") {
            assert!(printed.any(|next| next == line), "{command} lacks\n{line}\nin\n{output}");
        }
    }
}

#[test]
#[ignore = "thorough"]
fn every_command_exits_as_the_manual_says() {
    let folder = folder_with_files("manual");
    let mut wrong = Vec::new();
    for (mut arguments, code) in calls_of("faultline") {
        // Servers never end, and have their own tests. Wrong arguments before `--help` still fail.
        if arguments.first().is_none_or(|command| command == "serve" || command == "open") {
            arguments.push("--help".into());
        }
        if let Some(at) = arguments.iter().position(|argument| argument == "--seeds") {
            arguments[at + 1] = "1..2".into();
        }
        let output = faultline(&[]).args(&arguments).current_dir(&folder).output().unwrap();
        if output.status.code() != Some(code) || output.stdout.is_empty() {
            wrong.push(format!("{}: {} {}", arguments.join(" "), output.status, stderr(&output)));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn every_make_target_and_example_exists() {
    let makefile = read(&root().join("Makefile"));
    for target in calls_of("make").iter().flat_map(|(arguments, _)| arguments) {
        let is_target = !target.contains('=') && !target.starts_with('-');
        assert!(!is_target || makefile.contains(&format!("\n{target}:")), "make {target}");
    }
    for pair in calls_of("cargo").iter().flat_map(|(arguments, _)| arguments.windows(2)) {
        let example = root().join(format!("examples/{}.rs", pair[1]));
        assert!(pair[0] != "--example" || example.is_file(), "{pair:?}");
    }
}

#[test]
fn every_script_plays_and_every_statement_parses() {
    let parse = |text: &str| Script::parse(text).unwrap_or_else(|why| panic!("{text}\n{why}"));
    let mut played = 0;
    for Block { name, text, .. } in blocks().into_iter().filter(|block| block.language != "console")
    {
        if name == "statements" {
            parse(&format!("run lock/redis\n{text}"));
        } else if name.ends_with(".script") || text.lines().any(|line| line.starts_with("run ")) {
            let script = parse(&text);
            for run in script.cured().iter().chain([&script]).map(Script::play) {
                assert_eq!((run.error, run.unmet), (None, Vec::new()), "{text}");
                played += 1;
            }
        }
    }
    assert!(played > 0);
}

/// Returns the anchor of a line that is a heading.
fn anchor(line: &str) -> Option<String> {
    let title = line.strip_prefix('#')?.trim_start_matches('#').trim().to_lowercase();
    Some(title.replace(' ', "-").replace(|c: char| !c.is_alphanumeric() && !"-_".contains(c), ""))
}

#[test]
fn every_link_leads_to_a_file_and_its_heading() {
    let mut broken = Vec::new();
    for page in pages() {
        let text = prose(&page);
        let links = text.split("](").skip(1).filter_map(|rest| rest.split(')').next());
        for link in links.filter(|link| !link.contains("://")) {
            let (file, heading) = link.split_once('#').unwrap_or((link, ""));
            let target = if file.is_empty() { page.clone() } else { page.with_file_name(file) };
            let has_heading = || prose(&target).lines().filter_map(anchor).any(|it| it == heading);
            if !(target.exists() && (heading.is_empty() || has_heading())) {
                broken.push(format!("{}: {link}", page.display()));
            }
        }
    }
    assert!(broken.is_empty(), "{broken:#?}");
}

#[test]
fn the_readme_is_short_and_links_every_page() {
    let readme = read(&root().join("README.md"));
    assert!(readme.len() <= 7_000, "{} bytes: move details to docs/", readme.len());
    for page in pages_in("docs") {
        let link = format!("](docs/{})", page.file_name().unwrap().display());
        assert!(readme.contains(&link), "the README lacks {link}");
    }
}
