//! The servers that protocols talk to, as state machines.

pub mod etcd;
pub mod files;
pub mod memcached;
pub mod redis;
pub mod zookeeper;

use crate::Dated;

// A node can keep these on its disk. None of them holds a date.
impl Dated for files::FileSystem {}
impl Dated for Option<redis::Keyspace> {}
impl Dated for zookeeper::State {}
