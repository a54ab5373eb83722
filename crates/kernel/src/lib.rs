//! The simulated world: nodes, a network and time, and the servers that protocols talk to.
//!
//! A world is a value, and [`World::apply`](kernel::World::apply) is the only way it changes. Begin with [`kernel`].
//! [`services`] has Redis, memcached, ZooKeeper, etcd and a file system as state machines. [`text`] holds a text in
//! English and Chinese, for all the crates above.

pub mod kernel;
#[doc(hidden)]
pub mod phrase;
pub mod services;
#[doc(hidden)]
pub mod sorted;
pub mod text;
