//! Tests of listings. They read the files from the working directory, so an edit needs no build.

mod diffs;
mod locks;
mod readings;
pub(crate) mod runs;
mod sql;
mod tracking;
mod truth;
mod twins;

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

use super::files::File;

static FILES: LazyLock<Vec<File>> = LazyLock::new(|| {
    let protocols = Path::new("../protocols/src");
    let file = |path: PathBuf| -> File {
        let arena = path.strip_prefix(protocols).unwrap().iter().next().unwrap().display();
        let name = format!("{arena}/{}", path.file_stem().unwrap().display());
        (name.leak(), fs::read_to_string(&path).unwrap().leak())
    };
    paths(protocols, "listing").into_iter().map(file).collect()
});

/// Lists the files with an extension below a folder, sorted.
pub(crate) fn paths(folder: &Path, extension: &str) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for path in fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()) {
        if path.is_dir() {
            found.extend(paths(&path, extension));
        } else if path.extension().is_some_and(|known| known == extension) {
            found.push(path);
        }
    }
    found.sort();
    found
}
