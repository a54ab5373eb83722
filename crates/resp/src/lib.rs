//! Redis's byte strings and replies. The kernel's model of the server and the interpreter of its scripts share them, and
//! so neither needs the other to compile.

mod bytes;
mod reply;
pub mod script;
mod sha1;

pub use bytes::{Bytes, Key};
pub use reply::{Reply, one_line};
pub use sha1::sha1_hex;
