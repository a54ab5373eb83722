//! The library, used from another crate.

mod compatibility;
#[path = "../../examples/own_lock.rs"]
mod own_lock;
mod own_protocols;
mod walks;
