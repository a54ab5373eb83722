//! Renaming a field or a variant changes no stored file.
//!
//! The files of a `saved` module hold the formats' own types, whose names are the stored ones. Any other type that a
//! format contains must spell out the stored name of each of its members.

use std::collections::BTreeSet;

use super::layers::{path, read, sources};

/// The outermost types of a session, a progress file and a class file, and those that a type alias hides.
const ROOTS: [&str; 6] = ["Contents", "Record", "ProgressFile", "Saved", "Room", "Stamp"];

/// A type that can be read from a file.
struct Stored {
    file: String,
    name: String,
    /// The lines of its declaration, without comments.
    lines: Vec<String>,
}

fn words(line: &str) -> impl Iterator<Item = &str> {
    line.split(|c: char| !c.is_alphanumeric() && c != '_').filter(|word| !word.is_empty())
}

fn declared_in(file: &str, source: &str) -> Vec<Stored> {
    let declarations = source.split("\n#[derive(").skip(1).filter_map(|text| {
        let (derived, rest) = text.split_once('\n')?;
        let lines = rest.lines().take_while(|line| !["}", ""].contains(line));
        let lines = Vec::from_iter(lines.filter(|line| !line.trim().starts_with("//")));
        let name = lines.iter().flat_map(|line| words(line));
        let name = name.skip_while(|word| !["struct", "enum"].contains(word)).nth(1)?.to_owned();
        let lines = lines.into_iter().map(str::to_owned).collect();
        derived.contains("Deserialize").then(|| Stored { file: file.to_owned(), name, lines })
    });
    declarations.collect()
}

impl Stored {
    /// Lists the lines of the fields and variants that are stored, each with its attributes.
    fn members(&self) -> Vec<(&str, String)> {
        let (mut members, mut attributes) = (Vec::new(), String::new());
        for line in self.lines.iter().filter(|line| line.starts_with(' ')).map(|line| line.trim()) {
            if line.starts_with('#') {
                attributes.push_str(line);
            } else if !line.starts_with('}') {
                members.push((line, std::mem::take(&mut attributes)));
            }
        }
        members.retain(|(_, attributes)| !attributes.contains("(skip)"));
        members
    }

    /// Lists the members whose stored name follows their name in the code.
    fn unnamed(&self) -> Vec<String> {
        let is_format = self.file.contains("saved") || self.name == "ProgressFile";
        let is_converted = self.lines[0].contains("into = ");
        let members = self.members().into_iter().filter(|_| !is_format && !is_converted);
        let unnamed =
            members.filter(|(line, named)| !named.contains("rename = ") || line.contains("{ "));
        unnamed.map(|(line, _)| format!("{}: {}: {line}", self.file, self.name)).collect()
    }

    /// Lists the words in which the types of its members are named.
    fn contents(&self) -> Vec<&str> {
        let tuples = self.lines.iter().map(String::as_str).filter(|line| line.ends_with(");"));
        let lines = self.members().into_iter().map(|(line, _)| line).chain(tuples);
        lines.flat_map(|line| words(line).skip(1)).collect()
    }

    fn folder_of_crate(&self) -> Option<&str> {
        self.file.rsplit_once("src/").map(|(folder, _)| folder)
    }
}

#[test]
fn whatever_a_file_stores_spells_out_its_stored_names() {
    let files = [path("src"), path("crates")].map(|folder| sources(&folder)).concat();
    let name = |file: &std::path::Path| {
        file.strip_prefix(path("")).expect("a file of the project").to_string_lossy().into_owned()
    };
    let all = Vec::from_iter(files.iter().flat_map(|file| declared_in(&name(file), &read(file))));
    let mut open = Vec::from_iter(ROOTS.map(|root| (root, Some(""))));
    let (mut seen, mut unnamed) = (BTreeSet::new(), Vec::new());
    while let Some((name, folder)) = open.pop() {
        let named = all.iter().filter(|it| it.name == name);
        let is_own = named.clone().any(|it| it.folder_of_crate() == folder);
        for stored in named.filter(|it| !is_own || it.folder_of_crate() == folder) {
            if seen.insert((stored.name.as_str(), &stored.file)) {
                unnamed.extend(stored.unnamed());
                open.extend(stored.contents().into_iter().map(|it| (it, stored.folder_of_crate())));
            }
        }
    }
    assert_eq!(unnamed, Vec::<String>::new(), "add #[serde(rename = \"…\")]");
    for deep in ["FoundMistake", "SpotTarget", "Grade", "ExerciseRecord"] {
        assert!(seen.iter().any(|(name, _)| *name == deep), "the walk does not reach {deep}");
    }
}

#[test]
fn a_field_without_a_stored_name_is_found() {
    let source = "\n#[derive(Deserialize)]\nstruct Stop {\n    #[serde(rename = \"id\")]\n    lesson: u8,\n    \
        #[serde(skip)]\n    cache: u8,\n    part: u8,\n}\n";
    assert_eq!(declared_in("stops.rs", source)[0].unnamed(), ["stops.rs: Stop: part: u8,"]);
}
