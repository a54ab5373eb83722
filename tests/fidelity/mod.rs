//! The simulated servers beside the real ones.

mod etcd;
#[cfg(target_os = "linux")]
mod files;
mod memcached;
mod redis;
#[cfg(target_os = "linux")]
mod sql;
mod zookeeper;
