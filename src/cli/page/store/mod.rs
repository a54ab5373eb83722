//! The file from which a class resumes after a restart. It holds the trainer's secret, so only its owner may read it.

use std::fs::{self, DirBuilder, File};
use std::io::{self, Write};
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant, SystemTime};
use std::{env, mem};

use serde::{Deserialize, Serialize};

use super::room::Room;
use crate::cli::complain;

/// The idle time after which a class is no longer resumed. It is longer than any lunch break.
const LONGEST_PAUSE: Duration = Duration::from_secs(3 * 60 * 60);
/// The time after which an unchanged class is written again, so that the file's date shows when the trainer was last
/// active.
const REFRESH: Duration = Duration::from_secs(60);
/// The time after which a write that has failed is tried again.
const RETRY: Duration = Duration::from_millis(500);

#[derive(Serialize, Deserialize)]
pub(super) struct Saved<R = Room> {
    #[serde(rename = "secret")]
    pub(super) secret: String,
    #[serde(rename = "id")]
    pub(super) id: String,
    #[serde(rename = "room")]
    pub(super) room: R,
    /// Whether the class began only because no other was found. It then gives way to a trainer's backup.
    #[serde(rename = "is_stand_in", default)]
    pub(super) is_stand_in: bool,
}

pub(super) struct Store {
    file: PathBuf,
    port: u16,
    /// The [`Room::changes`] and the time of the last attempt to write the file.
    tried: Option<(u64, Instant)>,
    is_failing: bool,
}

/// Returns the user's folder for classes.
pub(super) fn folder() -> Option<PathBuf> {
    let chosen = env::var_os("XDG_STATE_HOME").map(PathBuf::from).filter(|path| path.is_absolute());
    let state = chosen.or_else(|| Some(env::home_dir()?.join(".local").join("state")))?;
    Some(state.join("faultline").join("classes"))
}

/// Tells whether a class that was last led at this time may go on.
pub(super) fn is_recent(led: SystemTime) -> bool {
    !led.elapsed().is_ok_and(|pause| pause > LONGEST_PAUSE)
}

impl Store {
    /// Names the file after the address, which only one server can hold at a time.
    pub(super) fn new(folder: &Path, at: SocketAddr) -> Store {
        let file = folder.join(format!("{}-{}.json", at.ip(), at.port()));
        Store { file, port: at.port(), tried: None, is_failing: false }
    }

    /// Lists the files of this port's recent classes, with their dates. They may have had other addresses.
    fn recent_files(&self) -> impl Iterator<Item = (SystemTime, PathBuf)> {
        let ending = format!("-{}.json", self.port);
        let files = fs::read_dir(self.file.with_file_name("")).into_iter().flatten().flatten();
        files
            .filter(move |file| file.file_name().to_string_lossy().ends_with(&ending))
            .filter_map(|file| Some((file.metadata().ok()?.modified().ok()?, file.path())))
            .filter(|(led, _)| is_recent(*led))
    }

    /// Reads the last class of this port, if it was interrupted.
    pub(super) fn interrupted(&self) -> Option<Saved> {
        let (_, file) = self.recent_files().max()?;
        let read = || -> io::Result<Saved> { Ok(serde_json::from_slice(&fs::read(&file)?)?) };
        let file = file.display();
        read()
            .inspect_err(|why| {
                complain(&format!("cannot read the last class from '{file}': {why}"))
            })
            .ok()
            .filter(|saved| !saved.room.has_ended() && !saved.secret.is_empty())
    }

    /// Removes the class that a restart would resume. That needs no free space.
    pub(super) fn remove_interrupted(&mut self) -> io::Result<()> {
        if self.interrupted().is_none() {
            return Ok(());
        }
        // The space that this frees may be enough for the next write.
        self.tried = None;
        self.recent_files().try_for_each(|(_, file)| {
            fs::remove_file(&file).map_err(|why| {
                io::Error::other(format!(
                    "cannot remove the last class from '{}': {why}. A restart would bring it back. \
                     Use another --port, or set XDG_STATE_HOME to another folder",
                    file.display()
                ))
            })
        })
    }

    /// Writes the bytes from `copy`, unless the file is recent and already has this count of `changes`.
    /// So requests that wait together share one write. Returns whether the file is up to date.
    pub(super) fn save(
        &mut self,
        changes: u64,
        copy: impl FnOnce() -> io::Result<Vec<u8>>,
    ) -> bool {
        let is_due = self.tried.is_none_or(|(saved, at)| {
            if self.is_failing {
                at.elapsed() >= RETRY
            } else {
                saved != changes || at.elapsed() >= REFRESH
            }
        });
        if is_due {
            let result = copy().and_then(|bytes| self.write(&bytes));
            self.tried = Some((changes, Instant::now()));
            match (mem::replace(&mut self.is_failing, result.is_err()), result) {
                (false, Err(why)) => complain(&format!(
                    "cannot save the class to '{}': {why}. It goes on. Keep the trainer's page open: \
                     after a restart, that browser brings the class back",
                    self.file.display()
                )),
                (true, Ok(())) => complain("the class is saved again"),
                _ => {}
            }
        }
        !self.is_failing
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
        let mut file = options.write(true).create_new(true).open(&draft)?;
        // A network's file system may report a full disk only at the sync.
        let written = file.write_all(bytes).and_then(|()| file.sync_data());
        drop(file);
        written.inspect_err(|_| _ = fs::remove_file(&draft))?;
        fs::rename(draft, &self.file)
    }
}

#[cfg(test)]
mod tests;
