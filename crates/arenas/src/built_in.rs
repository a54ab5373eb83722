//! The list of the built-in protocols.
//!
//! Their crate submits the list when a program starts. So the engine does not depend on that crate: the two compile side
//! by side, and an edit of a protocol spares all that is built on the engine. A program or a test that wants the list
//! links the crate, with `use faultline_protocols as _`. In a browser, the program must submit that crate's `BUILT_IN` itself.

use crate::descriptor::Descriptor;
use crate::wallet::source::File;
use crate::{Arena, Entry, Name};

pub struct BuiltIn {
    /// In the order of [`ARENAS`](crate::ARENAS).
    pub protocols: &'static [Protocols],
    /// The SQL that the protocols of the Wallet arena run.
    pub recipes: &'static [File],
}

inventory::collect!(BuiltIn);

/// The protocols of one arena. Entries and descriptors are grouped by module, and all three lists have one order.
pub struct Protocols {
    pub arena: &'static Arena,
    pub names: &'static [Name],
    pub entries: &'static [&'static [Entry]],
    pub descriptors: &'static [&'static [Descriptor]],
}

impl BuiltIn {
    pub fn get() -> &'static BuiltIn {
        const UNLINKED: BuiltIn = BuiltIn { protocols: &[], recipes: &[] };
        inventory::iter::<BuiltIn>().next().unwrap_or(&UNLINKED)
    }
}

impl Arena {
    fn built_in(&self) -> Option<&'static Protocols> {
        BuiltIn::get().protocols.iter().find(|protocols| protocols.arena == self)
    }

    /// Lists the arena's built-in protocols.
    pub fn protocols(&self) -> impl Iterator<Item = &'static Entry> + use<> {
        self.built_in().map_or(&[][..], |it| it.entries).iter().copied().flatten()
    }

    /// Lists their names, in the same order.
    pub fn names(&self) -> &'static [Name] {
        self.built_in().map_or(&[], |it| it.names)
    }

    /// Lists their descriptors, in the same order.
    pub fn descriptors(&self) -> impl Iterator<Item = &'static Descriptor> + use<> {
        self.built_in().map_or(&[][..], |it| it.descriptors).iter().copied().flatten()
    }
}
