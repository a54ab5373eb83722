//! Builds the page at the first start of a program without an embedded page, as after `cargo install`.
//!
//! The program embeds its source, because cargo deletes its checkouts. It runs `tools/preview`, as `make serve` does.

use std::fs::{self, File};
use std::hash::Hash;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::{env, io};

use xxhash_rust::xxh3::Xxh3;

use super::source::{self, SourceFile};

/// Returns the folder of this version's page in the user's cache, after building the page if it is not there.
pub(super) fn built_page() -> io::Result<PathBuf> {
    let chosen = env::var_os("XDG_CACHE_HOME").map(PathBuf::from).filter(|it| it.is_absolute());
    let cache = chosen.or_else(|| Some(env::home_dir()?.join(".cache"))).ok_or_else(|| {
        io::Error::other("there is no folder to keep the page in: set HOME or XDG_CACHE_HOME")
    })?;
    cached_or_built(&source::all(), &cache.join("faultline/pages"))
}

fn cached_or_built(source: &[SourceFile], cache: &Path) -> io::Result<PathBuf> {
    let home = cache.join(version(source));
    let (site, work) = (home.join("site"), home.join("build"));
    let is_built = || site.join("index.html").is_file();
    let unwritable = |error| {
        io::Error::other(format!(
            "cannot write the page to '{}': {error}. Set XDG_CACHE_HOME to another folder",
            home.display()
        ))
    };
    if is_built() {
        return site.canonicalize();
    }
    let _lock = lock(&home).map_err(unwritable)?;
    if !is_built() {
        eprintln!(
            "Building the page in {}.\nThis happens once, and needs the network.",
            home.display()
        );
        unpack(source, &work).map_err(unwritable)?;
        build(&work)?;
        // The rename installs the page atomically. Leftovers that cannot be removed only waste space.
        let _ = fs::remove_dir_all(&site);
        fs::rename(work.join("site"), &site).map_err(unwritable)?;
        let _ = fs::remove_dir_all(&work);
    }
    site.canonicalize()
}

/// Returns the version number with a hash of the source, as many commits share a version number.
fn version(source: &[SourceFile]) -> String {
    let mut hasher = Xxh3::new();
    source.hash(&mut hasher);
    format!("{}-{:016x}", env!("CARGO_PKG_VERSION"), hasher.digest())
}

/// Keeps other processes from building in `home` until the returned file is closed.
fn lock(home: &Path) -> io::Result<File> {
    fs::create_dir_all(home)?;
    let file = File::create(home.join("lock"))?;
    if file.try_lock().is_err() {
        eprintln!("Waiting for another faultline, which is building the page.");
        file.lock()?;
    }
    Ok(file)
}

fn unpack(source: &[SourceFile], work: &Path) -> io::Result<()> {
    for (name, content) in source {
        let path = work.join(&**name);
        // Untouched files let cargo resume an interrupted build.
        if !fs::read(&path).is_ok_and(|found| found == **content) {
            fs::create_dir_all(path.parent().unwrap_or(work))?;
            fs::write(path, content)?;
        }
    }
    Ok(())
}

fn build(work: &Path) -> io::Result<()> {
    let status = Command::new("bash")
        .args(["tools/preview", "build", "site"])
        .current_dir(work)
        .env("CARGO_TARGET_DIR", work.join("target"))
        .env("CARGO_INCREMENTAL", "0") // nothing is compiled twice
        .env_remove("RUSTFLAGS") // meant for native code
        .stdin(Stdio::null())
        .stdout(io::stderr()) // standard output may be JSON
        .status();
    let cause = match status {
        Ok(status) if status.success() => return Ok(()),
        Ok(_) => "Fix the error above, and start again".to_owned(),
        Err(error) => format!("bash does not start: {error}. Install it (on Windows, use WSL)"),
    };
    Err(io::Error::other(format!(
        "the page could not be built. {cause}; or serve a built page with `faultline serve page --dir DIR`"
    )))
}

#[cfg(test)]
mod tests;
