//! The library, used from another crate.

mod outside;
#[path = "../../examples/own_commit.rs"]
mod own_commit;
#[path = "../../examples/own_lock.rs"]
mod own_lock;
mod own_protocols;
