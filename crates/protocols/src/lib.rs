//! The built-in protocols, each in the folder of its arena, beside its story, its listing and its mistakes.
//!
//! They are written against `faultline_arenas`, as a user's own protocol is. Other crates do not name them, but look them
//! up in [the list](faultline_arenas::built_in) that this crate submits.

pub mod agree;
mod cache;
mod checkout;
mod commit;
pub mod lock;
mod queue;
#[cfg(test)]
mod tests;
mod wallet;

use faultline_arenas::built_in::{BuiltIn, Protocols};

static PROTOCOLS: [Protocols; 7] = [
    lock::PROTOCOLS,
    commit::PROTOCOLS,
    queue::PROTOCOLS,
    agree::PROTOCOLS,
    cache::PROTOCOLS,
    wallet::PROTOCOLS,
    checkout::PROTOCOLS,
];

/// A program for the browser submits this list itself, as its linker leaves out a library's submissions.
pub const BUILT_IN: BuiltIn = BuiltIn { protocols: &PROTOCOLS, recipes: wallet::FILES };

#[cfg(not(target_arch = "wasm32"))]
inventory::submit!(BUILT_IN);

/// Declares the list of an arena's protocols.
///
/// Each line names a module and its protocols, each with its name in scripts, its English title and its Chinese title.
/// The module must define `ENTRIES` and `DESCRIPTORS`. Declare the module outside this macro,
/// because `cargo fmt` does not look into macros.
macro_rules! protocols {
    ($($module:ident = $(($id:literal, $en:literal, $zh:literal)),+;)+) => {
        pub(super) const PROTOCOLS: $crate::Protocols = $crate::Protocols {
            arena: &ARENA,
            names: &[$($(faultline_arenas::Name {
                id: $id,
                title: faultline_kernel::text::Text::new($en, $zh),
            },)+)+],
            entries: &[$($module::ENTRIES,)+],
            descriptors: &[$($module::DESCRIPTORS,)+],
        };
    };
}
use protocols;
