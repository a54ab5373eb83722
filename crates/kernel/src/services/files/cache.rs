//! The attribute cache of an NFS client.
//!
//! An NFS client keeps the attributes of a file for some seconds (`acregmin` to `acregmax`, nfs(5)) and answers `stat`
//! from memory meanwhile. Opening or changing a file always asks the server (close-to-open consistency). This model has
//! a single time-out, `actimeo`, which the caller tracks. The absence of a file is cached too.

use litemap::LiteMap;

use super::{Answer, Call, Done, Path, Stat};

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct AttributeCache {
    known: LiteMap<Path, Answer>,
}

impl AttributeCache {
    /// Returns the cached result of `stat` for `path`. Adds `since_ms`, the time since it was cached, to
    /// the file's age.
    pub fn stat(&self, path: &Path, since_ms: u64) -> Option<Answer> {
        let mut answer = self.known.get(path)?.clone();
        if let Ok(Done::Stat(Stat::File { age_ms, .. })) = &mut answer {
            *age_ms += since_ms;
        }
        Some(answer)
    }

    /// Updates the cache after a system call: stores the result of `stat`, and invalidates the paths that
    /// any other call names.
    pub fn learn(&mut self, call: &Call, answer: &Answer) {
        match call {
            Call::Stat(path) => {
                self.known.insert(path.clone(), answer.clone());
            }
            Call::Open(path, _)
            | Call::Unlink(path)
            | Call::Touch(path)
            | Call::Mkdir(path)
            | Call::Rmdir(path) => self.forget(path),
            Call::Rename(from, to) | Call::Link(from, to) => {
                self.forget(from);
                self.forget(to);
            }
            Call::Close(_) | Call::Read(..) | Call::Write(..) | Call::Tell(_) | Call::Fstat(_) => {}
        }
    }

    pub fn forget(&mut self, path: &Path) {
        self.known.remove(path);
    }
}

#[cfg(test)]
mod tests {
    use super::super::{Errno, Inode};
    use super::*;

    fn path() -> Path {
        Path::new("order-42.lock").unwrap()
    }

    fn old(age_ms: u64) -> Answer {
        Ok(Done::Stat(Stat::File { inode: Inode(2), size: 2, links: 1, age_ms }))
    }

    #[test]
    fn what_was_remembered_grows_older() {
        let mut cache = AttributeCache::default();
        cache.learn(&Call::Stat(path()), &old(100));
        assert_eq!(cache.stat(&path(), 50), Some(old(150)));
    }

    #[test]
    fn absence_is_remembered_too() {
        let mut cache = AttributeCache::default();
        cache.learn(&Call::Stat(path()), &Err(Errno::Enoent));
        assert_eq!(cache.stat(&path(), 50), Some(Err(Errno::Enoent)));
    }

    #[test]
    fn a_client_forgets_what_it_changes_and_keeps_what_others_change() {
        let mut cache = AttributeCache::default();
        cache.learn(&Call::Stat(path()), &old(100));
        cache.learn(&Call::Unlink(Path::new("another").unwrap()), &Ok(Done::Nothing));
        assert!(cache.stat(&path(), 0).is_some());
        cache.learn(&Call::Unlink(path()), &Ok(Done::Nothing));
        assert_eq!(cache.stat(&path(), 0), None);
    }
}
