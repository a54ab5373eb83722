//! The library, used from another crate.

#[allow(deprecated)]
mod compatibility;
#[path = "../../examples/own_commit.rs"]
mod own_commit;
#[path = "../../examples/own_lock.rs"]
mod own_lock;
mod own_protocols;
#[allow(deprecated)]
mod walks;
