//! System calls and their results; both print as `strace` prints them.

use std::fmt;

use super::{Errno, Fd, Inode, Path};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Access {
    /// `O_RDONLY`
    ReadOnly,
    /// `O_WRONLY`
    WriteOnly,
    /// `O_RDWR`
    ReadWrite,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Flags {
    pub access: Access,
    /// `O_CREAT`: create the file if it does not exist.
    pub create: bool,
    /// `O_EXCL`: with `O_CREAT`, fail if it exists.
    pub exclusive: bool,
    /// `O_TRUNC`: truncate the file to length 0.
    pub truncate: bool,
    /// `O_APPEND`: every write goes to the end.
    pub append: bool,
}

impl Flags {
    /// Returns flags that open an existing file without creating or truncating it.
    pub const fn existing(access: Access) -> Flags {
        Flags { access, create: false, exclusive: false, truncate: false, append: false }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Call {
    /// `open`, with mode 0644.
    Open(Path, Flags),
    Close(Fd),
    /// Reads at most this many bytes.
    Read(Fd, u32),
    Write(Fd, Vec<u8>),
    /// `lseek` by 0: returns the position.
    Tell(Fd),
    Stat(Path),
    Fstat(Fd),
    Rename(Path, Path),
    Link(Path, Path),
    Unlink(Path),
    /// `mkdir`, with mode 0755.
    Mkdir(Path),
    Rmdir(Path),
    /// `utimensat`: sets the modification time to now.
    Touch(Path),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Stat {
    File {
        /// The inode number (`st_ino`).
        inode: Inode,
        /// The size in bytes (`st_size`).
        size: u64,
        /// The number of hard links (`st_nlink`).
        links: u32,
        /// `now - st_mtime`, in milliseconds.
        age_ms: u64,
    },
    Directory {
        /// The inode number (`st_ino`).
        inode: Inode,
    },
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Done {
    Nothing,
    Opened(Fd),
    /// The number of bytes written, or the file position.
    Count(u64),
    /// The bytes read, which are empty at the end of the file.
    Read(Vec<u8>),
    Stat(Stat),
}

pub type Answer = Result<Done, Errno>;

/// Prints the flags as in C, such as `O_WRONLY|O_CREAT|O_EXCL`.
impl fmt::Display for Flags {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self.access {
            Access::ReadOnly => "O_RDONLY",
            Access::WriteOnly => "O_WRONLY",
            Access::ReadWrite => "O_RDWR",
        })?;
        let set = [
            (self.create, "|O_CREAT"),
            (self.exclusive, "|O_EXCL"),
            (self.truncate, "|O_TRUNC"),
            (self.append, "|O_APPEND"),
        ];
        set.iter().filter(|(set, _)| *set).try_for_each(|(_, name)| f.write_str(name))
    }
}

impl fmt::Display for Call {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Call::Open(path, flags) => write!(f, "open(\"{path}\", {flags})"),
            Call::Close(Fd(fd)) => write!(f, "close({fd})"),
            Call::Read(Fd(fd), count) => write!(f, "read({fd}, {count})"),
            Call::Write(Fd(fd), data) => write!(f, "write({fd}, \"{}\")", data.escape_ascii()),
            Call::Tell(Fd(fd)) => write!(f, "lseek({fd}, 0, SEEK_CUR)"),
            Call::Stat(path) => write!(f, "stat(\"{path}\")"),
            Call::Fstat(Fd(fd)) => write!(f, "fstat({fd})"),
            Call::Rename(from, to) => write!(f, "rename(\"{from}\", \"{to}\")"),
            Call::Link(from, to) => write!(f, "link(\"{from}\", \"{to}\")"),
            Call::Unlink(path) => write!(f, "unlink(\"{path}\")"),
            Call::Mkdir(path) => write!(f, "mkdir(\"{path}\")"),
            Call::Rmdir(path) => write!(f, "rmdir(\"{path}\")"),
            Call::Touch(path) => write!(f, "utimensat(\"{path}\", NOW)"),
        }
    }
}

impl fmt::Display for Done {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Done::Nothing => f.write_str("0"),
            Done::Opened(Fd(fd)) => fd.fmt(f),
            Done::Count(count) => count.fmt(f),
            Done::Read(data) => write!(f, "\"{}\"", data.escape_ascii()),
            Done::Stat(Stat::Directory { .. }) => f.write_str("{S_IFDIR}"),
            Done::Stat(Stat::File { size, links, age_ms, .. }) => {
                write!(f, "{{S_IFREG, st_size={size}, st_nlink={links}, st_mtime={age_ms} ms ago}}")
            }
        }
    }
}
