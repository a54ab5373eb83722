//! The source that the program carries: everything that `tools/preview` needs to build the page.
//!
//! A build for debugging reads the folders from the checkout, so that an edit of a style sheet rebuilds nothing.

use std::borrow::Cow;

use rust_embed::Embed;

/// A file of the repository: its path and content.
pub(super) type SourceFile = (Cow<'static, str>, Cow<'static, [u8]>);

macro_rules! folders {
    ($($folder:tt)*) => {
        [$({
            #[derive(Embed)]
            #[folder = $folder]
            #[prefix = $folder]
            #[allow_missing = true] // the library also builds from a partial copy of the repository
            struct Folder;
            files_of::<Folder>()
        }),*]
    };
}

macro_rules! files {
    ($($name:literal)*) => {
        [$(($name.into(), include_bytes!(concat!("../../../", $name)).into())),*]
    };
}

/// Lists all files, sorted by path.
pub(super) fn all() -> Vec<SourceFile> {
    let mut all = folders!("crates/" "editor/" "examples/" "src/" "static/" "tools/").concat();
    all.extend(files!("Cargo.lock" "Cargo.toml" "Trunk.toml" "build.rs" "index.html" "rust-toolchain.toml"));
    all.sort();
    all
}

/// Lists a folder's files, without hidden ones such as an editor's backups.
fn files_of<Folder: Embed>() -> Vec<SourceFile> {
    let names = Folder::iter().filter(|name| !name.contains("/."));
    names.filter_map(|name| Some((name.clone(), Folder::get(&name)?.data))).collect()
}
