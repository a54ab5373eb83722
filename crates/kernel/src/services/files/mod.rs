//! A file system as a pure state machine: system call in, result out.
//!
//! # What it models
//! Files and directories as programs that coordinate through files see them: `open` with `O_CREAT`,
//! `O_EXCL`, `O_TRUNC` and `O_APPEND`, `read`, `write`, `lseek`, `close`, `stat`, `fstat`, `rename`,
//! `link`, `unlink`, `mkdir`, `rmdir`, and `utimensat` to now. Each is one atomic step and answers as
//! Linux does: the same results, the same errors with the same precedence. An unlinked file lives on
//! while it is open. `tests/fidelity/files/mod.rs` compares it with the machine's own file system.
//!
//! Source: the Linux manual pages of section 2, and where they are silent the behaviour of Linux 6
//! (ext4, overlayfs and tmpfs, which agree here).
//!
//! # Time
//! A [`FileSystem`] holds no dates. The caller provides [`Ages`], which know how long ago each file was
//! written: timers of a simulated node, or a clock. So [`Stat`] has a file's age instead of `st_mtime`.
//!
//! # What it does not model
//! Permissions and users, symbolic links, `.` and `..`, relative directories, `st_mtime` and link
//! counts of directories, `st_atime` and `st_ctime`, limits of space, and the page cache: what was
//! written is on the disk. [`Path::new`] refuses paths that are not modelled. Of NFS there is only the
//! [`AttributeCache`].
//!
//! # Reading order
//! [`Call`], [`Done`] and [`Errno`]; [`FileSystem::execute`]; [`AttributeCache`].

mod cache;
mod call;
mod descriptors;
mod directories;
mod errno;
mod path;

pub use cache::AttributeCache;
pub use call::{Access, Answer, Call, Done, Flags, Stat};
pub use descriptors::{Fd, Process};
pub use errno::Errno;
pub use path::Path;

use litemap::LiteMap;

use descriptors::Opened;

/// The number of a file or directory. It may be reused once that is deleted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Inode(pub u32);

/// A record of how long ago each file was last modified.
pub trait Ages {
    /// Returns the milliseconds since `file` was modified. An implementation may cap the age once it no longer matters.
    fn age_ms(&self, file: Inode) -> u64;

    /// Resets the age of `file` to zero, because it has just been modified.
    fn restart(&mut self, file: Inode);

    /// Stops tracking a deleted file, whose inode number may be reused.
    fn forget(&mut self, file: Inode);
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct FileSystem {
    nodes: LiteMap<Inode, InodeData>,
    opened: LiteMap<(Process, Fd), Opened>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum InodeData {
    File {
        data: Vec<u8>,
        /// The number of hard links to the file.
        links: u32,
    },
    Directory {
        entries: LiteMap<String, Inode>,
        /// Whether the directory is still in the tree, and has not been removed.
        linked: bool,
    },
}

const ROOT: Inode = Inode(1);

impl Default for FileSystem {
    fn default() -> Self {
        let mut nodes = LiteMap::new();
        nodes.insert(ROOT, InodeData::Directory { entries: LiteMap::new(), linked: true });
        FileSystem { nodes, opened: LiteMap::new() }
    }
}

impl FileSystem {
    /// Runs a system call of a process as Linux does.
    pub fn execute(&mut self, ages: &mut dyn Ages, process: Process, call: &Call) -> Answer {
        match call {
            Call::Open(path, flags) => self.open(ages, process, path, *flags).map(Done::Opened),
            Call::Close(fd) => self.close(ages, process, *fd),
            Call::Read(fd, count) => self.read(process, *fd, *count).map(Done::Read),
            Call::Write(fd, data) => self.write(ages, process, *fd, data).map(Done::Count),
            Call::Tell(fd) => Ok(Done::Count(self.opened(process, *fd)?.offset)),
            Call::Stat(path) => Ok(Done::Stat(self.stat(ages, self.find(path)?))),
            Call::Fstat(fd) => Ok(Done::Stat(self.stat(ages, self.opened(process, *fd)?.inode))),
            Call::Rename(from, to) => self.rename(ages, from, to),
            Call::Link(from, to) => self.link(from, to),
            Call::Unlink(path) => self.unlink(ages, path),
            Call::Mkdir(path) => self.mkdir(path),
            Call::Rmdir(path) => self.rmdir(ages, path),
            Call::Touch(path) => {
                let inode = self.find(path)?;
                if matches!(self.nodes.get(&inode), Some(InodeData::File { .. })) {
                    ages.restart(inode);
                }
                Ok(Done::Nothing)
            }
        }
    }

    /// Closes everything that a process has open.
    pub fn end(&mut self, ages: &mut dyn Ages, process: Process) {
        let fds: Vec<Fd> =
            self.opened.keys().filter(|(owner, _)| *owner == process).map(|(_, fd)| *fd).collect();
        for fd in fds {
            // The descriptor is open, so closing it cannot fail.
            let _ = self.close(ages, process, fd);
        }
    }

    /// Returns the name, inode, link count and content of each file in the root directory, for display.
    pub fn iter(&self) -> impl Iterator<Item = (&str, Inode, u32, &[u8])> {
        let entries = match self.nodes.get(&ROOT) {
            Some(InodeData::Directory { entries, .. }) => Some(entries),
            _ => None,
        };
        let named = entries.into_iter().flat_map(|entries| entries.iter());
        named.filter_map(|(name, inode)| match self.nodes.get(inode)? {
            InodeData::File { data, links } => {
                Some((name.as_str(), *inode, *links, data.as_slice()))
            }
            InodeData::Directory { .. } => None,
        })
    }

    fn stat(&self, ages: &dyn Ages, inode: Inode) -> Stat {
        match self.nodes.get(&inode) {
            Some(InodeData::File { data, links }) => Stat::File {
                inode,
                size: data.len() as u64,
                links: *links,
                age_ms: ages.age_ms(inode),
            },
            _ => Stat::Directory { inode },
        }
    }

    fn new_inode(&self) -> Inode {
        let taken = self.nodes.keys().map(|inode| inode.0);
        Inode(
            taken
                .zip(1..)
                .find(|(taken, free)| taken != free)
                .map_or_else(|| self.nodes.len() as u32 + 1, |(_, free)| free),
        )
    }

    /// Frees `inode` if it has no links and no process has it open.
    fn reap(&mut self, ages: &mut dyn Ages, inode: Inode) {
        let named = match self.nodes.get(&inode) {
            Some(InodeData::File { links, .. }) => *links > 0,
            Some(InodeData::Directory { linked, .. }) => *linked,
            None => return,
        };
        if !named && self.opened.values().all(|opened| opened.inode != inode) {
            self.nodes.remove(&inode);
            ages.forget(inode);
        }
    }
}
