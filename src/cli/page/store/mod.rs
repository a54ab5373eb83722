//! The file from which a class resumes after a restart. It holds the trainer's secret, so only its owner may read it.

use std::fs::{self, DirBuilder, File};
use std::io::{self, Write};
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};
use std::{env, mem};

use serde::{Deserialize, Serialize};

use super::room::Room;
use crate::cli::complain;

/// The idle time after which a class is no longer resumed. It is longer than any lunch break.
const LONGEST_PAUSE: Duration = Duration::from_secs(3 * 60 * 60);
/// The time after which an unchanged class is written again, so that the file's date shows when the trainer was last
/// active.
const REFRESH: Duration = Duration::from_secs(60);

#[derive(Serialize, Deserialize)]
pub(super) struct Saved<R = Room> {
    #[serde(rename = "secret")]
    pub(super) secret: String,
    #[serde(rename = "id")]
    pub(super) id: String,
    #[serde(rename = "room")]
    pub(super) room: R,
}

pub(super) struct Store {
    file: PathBuf,
    port: u16,
    /// The [`Room::changes`] that the file has, and when it was written.
    written: Option<(u64, Instant)>,
    is_failing: bool,
}

/// Returns the user's folder for classes.
pub(super) fn folder() -> Option<PathBuf> {
    let chosen = env::var_os("XDG_STATE_HOME").map(PathBuf::from).filter(|path| path.is_absolute());
    let state = chosen.or_else(|| Some(env::home_dir()?.join(".local").join("state")))?;
    Some(state.join("faultline").join("classes"))
}

impl Store {
    /// Names the file after the address, which only one server can hold at a time.
    pub(super) fn new(folder: &Path, at: SocketAddr) -> Store {
        let file = folder.join(format!("{}-{}.json", at.ip(), at.port()));
        Store { file, port: at.port(), written: None, is_failing: false }
    }

    /// Reads the last class of this port, if it was interrupted. It may have had another address.
    pub(super) fn interrupted(&self) -> Option<Saved> {
        let ending = format!("-{}.json", self.port);
        let files = fs::read_dir(self.file.parent()?).ok()?.flatten();
        let of_port = files.filter(|file| file.file_name().to_string_lossy().ends_with(&ending));
        let dated =
            of_port.filter_map(|file| Some((file.metadata().ok()?.modified().ok()?, file.path())));
        let (led, file) = dated.max()?;
        if led.elapsed().is_ok_and(|pause| pause > LONGEST_PAUSE) {
            return None;
        }
        let read = || -> io::Result<Saved> { Ok(serde_json::from_slice(&fs::read(&file)?)?) };
        let file = file.display();
        read()
            .inspect_err(|why| {
                complain(&format!("cannot read the last class from '{file}': {why}"))
            })
            .ok()
            .filter(|saved| !saved.room.has_ended && !saved.secret.is_empty())
    }

    /// Writes the bytes from `copy`, unless the file is recent and already has this count of `changes`.
    /// So requests that wait together share one write.
    pub(super) fn save(&mut self, changes: u64, copy: impl FnOnce() -> io::Result<Vec<u8>>) {
        if self.written.is_some_and(|(saved, at)| saved == changes && at.elapsed() < REFRESH) {
            return;
        }
        let result = copy().and_then(|bytes| self.write(&bytes));
        self.written = result.is_ok().then(|| (changes, Instant::now()));
        if let (false, Err(why)) = (mem::replace(&mut self.is_failing, result.is_err()), result) {
            complain(&format!(
                "cannot save the class to '{}': {why}. It goes on, but a restart would lose it. \
                 Set XDG_STATE_HOME to another folder",
                self.file.display()
            ));
        }
    }

    /// Replaces the file in one step, so that a killed server leaves the old content or the new.
    fn write(&self, bytes: &[u8]) -> io::Result<()> {
        let (mut folders, mut options) = (DirBuilder::new(), File::options());
        #[cfg(unix)]
        {
            use std::os::unix::fs::{DirBuilderExt, OpenOptionsExt};
            folders.mode(0o700);
            options.mode(0o600);
        }
        folders.recursive(true).create(self.file.with_file_name(""))?;
        let draft = self.file.with_extension("new");
        // A killed server may have left a draft. If it cannot be removed, `create_new` reports the error.
        let _ = fs::remove_file(&draft);
        options.write(true).create_new(true).open(&draft)?.write_all(bytes)?;
        fs::rename(draft, &self.file)
    }
}

#[cfg(test)]
mod tests;
