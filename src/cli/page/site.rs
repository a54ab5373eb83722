//! The files of the built page: in a folder, or inside this program.

use std::borrow::Cow;
use std::io;
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime, UNIX_EPOCH};

/// The embedded page, which `make package` builds before the program.
/// A debug build reads the checkout's `dist` instead.
#[derive(rust_embed::Embed)]
#[folder = "dist"]
#[allow_missing = true]
struct EmbeddedSite;

#[derive(Debug)]
pub(super) enum Site {
    Folder(PathBuf),
    Inside,
}

pub(super) struct SiteFile {
    pub(super) bytes: Cow<'static, [u8]>,
    pub(super) changed: SystemTime,
}

impl SiteFile {
    /// Returns an entity tag made of the file's modification time and length.
    pub(super) fn tag(&self) -> String {
        let changed = self.changed.duration_since(UNIX_EPOCH).unwrap_or_default();
        format!("{:x}-{:x}", changed.as_nanos(), self.bytes.len())
    }
}

impl Site {
    /// Opens the page in `dir`. Without `dir`, uses the embedded page, or builds the page if none is embedded.
    pub(super) fn of(dir: Option<&Path>) -> io::Result<Site> {
        let missing = |message| io::Error::new(io::ErrorKind::NotFound, message);
        let Some(dir) = dir else {
            return match EmbeddedSite::get("index.html") {
                Some(_) => Ok(Site::Inside),
                None => super::first_start::built_page().map(Site::Folder),
            };
        };
        if !dir.is_dir() {
            return Err(missing(format!(
                "no folder '{}': build the page with `make dist`",
                dir.display()
            )));
        }
        Ok(Site::Folder(dir.canonicalize()?))
    }

    pub(super) fn has_folder(&self, name: &str) -> bool {
        match self {
            Site::Folder(dir) => dir.join(name).is_dir(),
            Site::Inside => {
                let within =
                    |file: &str| file.strip_prefix(name).is_some_and(|rest| rest.starts_with('/'));
                EmbeddedSite::iter().any(|file| within(&file))
            }
        }
    }

    /// Reads a regular file inside the site.
    /// Anything else is refused: a link may lead outside, and opening a pipe would block.
    pub(super) fn read(&self, name: &str) -> Option<SiteFile> {
        match self {
            Site::Folder(dir) => {
                let path = dir.join(name).canonicalize().ok()?;
                let about = path.metadata().ok()?;
                if !about.is_file() || !path.starts_with(dir) {
                    return None;
                }
                let bytes = std::fs::read(path).ok()?.into();
                Some(SiteFile { bytes, changed: about.modified().ok()? })
            }
            Site::Inside => {
                let file = EmbeddedSite::get(name)?;
                let changed =
                    Duration::from_secs(file.metadata.last_modified().unwrap_or_default());
                Some(SiteFile { bytes: file.data, changed: UNIX_EPOCH + changed })
            }
        }
    }
}

/// Returns the file that a request's path names. Refuses hidden files and `..`.
pub(super) fn name(path: &str) -> Option<String> {
    let path = percent_encoding::percent_decode_str(path.strip_prefix('/')?).decode_utf8().ok()?;
    let names: Vec<_> = path.split('/').filter(|name| !name.is_empty()).collect();
    let is_strange = |name: &&str| name.starts_with('.') || name.contains(['\\', ':', '\0']);
    (!names.iter().any(is_strange)).then(|| names.join("/"))
}

/// Returns a file's media type. All text of the site is UTF-8.
pub(super) fn content_type(name: &str) -> String {
    let media = mime_guess::from_path(name).first_raw().unwrap_or("application/octet-stream");
    if media.starts_with("text/") { format!("{media}; charset=utf-8") } else { media.into() }
}

#[cfg(test)]
mod tests {
    use super::content_type;

    /// Browsers refuse a module or a style sheet of another type, and compile WebAssembly while loading only with its own.
    #[test]
    fn files_have_the_types_that_browsers_insist_on() {
        for (name, media) in [
            ("faultline-page_bg.wasm", "application/wasm"),
            ("static/start.js", "text/javascript; charset=utf-8"),
            ("module.mjs", "application/javascript"),
            ("static/page.css", "text/css; charset=utf-8"),
            ("lessons.txt", "text/plain; charset=utf-8"),
            ("static/icon.svg", "image/svg+xml"),
            ("manifest.webmanifest", "application/manifest+json"),
            ("without-ending", "application/octet-stream"),
        ] {
            assert_eq!(content_type(name), media);
        }
    }
}
