//! The part of a built-in protocol's definition that the library does not export. Other crates build [`Entry`]s, so `Entry` cannot gain fields.
//!
//! A protocol's module has its `DESCRIPTORS` beside its `ENTRIES`, in the same order. `protocols!` collects them.

use faultline_kernel::text::Text;

use crate::assumption::Assumption;
use crate::dialect::Dialect;
use crate::fault::Fault;
use crate::ledger::Law;
use crate::program::Language;
use crate::settings::{Setting, Settings};
use crate::weakness::Weakness;
use crate::{ARENAS, Entry};

/// A protocol's guarantee, weaknesses, language, dialect and assumptions, and the workloads that expose its mistakes.
pub struct Descriptor {
    pub id: &'static str,
    /// The protocol's guarantee. `None` only for another crate's protocol.
    pub guarantee: Option<Guarantee>,
    pub weaknesses: &'static [Weakness],
    /// The language of the user's program, if the protocol runs one.
    pub language: Option<Language>,
    /// The workloads for mistakes that the usual search, with one fault and the default settings, does not expose.
    pub workloads: &'static [Workload],
    /// The mistakes that cost messages or time, but break no law.
    pub only_costly: &'static [&'static str],
    pub dialect: Option<&'static Dialect>,
    pub(super) assumptions: &'static [Assumption],
    pub formation: Formation,
    /// Whether the workers agree on the lock among themselves.
    pub is_peer_lock: bool,
    /// Whether the protocol needs a majority of its replicas to make progress.
    pub needs_majority: bool,
    /// The settings under which the protocol is that of its paper, if it can start from given logs.
    pub as_in_paper: &'static [&'static str],
}

/// One line on what a protocol guarantees with its default settings, and under which condition.
pub struct Guarantee {
    /// Whether the protocol guarantees nothing. The text then follows "No guarantee:", and says what goes wrong.
    pub is_none: bool,
    pub text: Text,
}

impl Guarantee {
    pub const fn of(en: &'static str, zh: &'static str) -> Self {
        Guarantee { is_none: false, text: Text::new(en, zh) }
    }

    pub const fn none(en: &'static str, zh: &'static str) -> Self {
        Guarantee { is_none: true, ..Guarantee::of(en, zh) }
    }
}

/// The topology of a protocol's servers, if their kind of machine does not imply it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Formation {
    Plain,
    /// Each replica passes its entries to the next.
    Chain,
    /// The lock belongs to whoever has it on a majority of the servers.
    Masters,
    /// The one server stands for a cluster that outlives any one of its machines.
    Cluster,
    /// Each cache has a share of the keys.
    Shards,
}

impl Descriptor {
    const EMPTY: Descriptor = Descriptor {
        id: "",
        guarantee: None,
        weaknesses: &[],
        language: None,
        workloads: &[],
        only_costly: &[],
        dialect: None,
        assumptions: &[],
        formation: Formation::Plain,
        is_peer_lock: false,
        needs_majority: false,
        as_in_paper: &[],
    };

    pub const fn of(id: &'static str, guarantee: Guarantee) -> Descriptor {
        Descriptor { id, guarantee: Some(guarantee), ..Descriptor::EMPTY }
    }

    /// Sets the weaknesses. The first is the protocol's classic failure.
    pub const fn weaknesses(self, weaknesses: &'static [Weakness]) -> Descriptor {
        Descriptor { weaknesses, ..self }
    }

    pub const fn running(self, language: Language) -> Descriptor {
        Descriptor { language: Some(language), ..self }
    }

    pub const fn dialect(self, dialect: &'static Dialect) -> Descriptor {
        Descriptor { dialect: Some(dialect), ..self }
    }

    pub const fn assuming(self, assumptions: &'static [Assumption]) -> Descriptor {
        Descriptor { assumptions, ..self }
    }

    pub const fn workloads(self, workloads: &'static [Workload]) -> Descriptor {
        Descriptor { workloads, ..self }
    }

    pub const fn only_costly(self, only_costly: &'static [&'static str]) -> Descriptor {
        Descriptor { only_costly, ..self }
    }

    pub const fn formation(self, formation: Formation) -> Descriptor {
        Descriptor { formation, ..self }
    }

    pub const fn among_peers(self) -> Descriptor {
        Descriptor { is_peer_lock: true, ..self }
    }

    pub const fn by_majority(self) -> Descriptor {
        Descriptor { needs_majority: true, ..self }
    }

    pub const fn taking_logs(self, as_in_paper: &'static [&'static str]) -> Descriptor {
        Descriptor { as_in_paper, ..self }
    }

    /// Tells whether the protocol can start from [given logs](crate::settings::GivenLogs).
    pub fn takes_logs(&self) -> bool {
        !self.as_in_paper.is_empty()
    }
}

impl Entry {
    /// Returns the protocol's descriptor, or an empty one for another crate's protocol.
    pub fn descriptor(&self) -> &'static Descriptor {
        self.arena.descriptors().find(|it| it.id == self.id).unwrap_or(&Descriptor::EMPTY)
    }
}

/// Pairs of a mistake and another setting that makes the mistake harmless.
const MADE_UP_FOR: [(&str, &str); 1] = [("fencing off", "key per-order")];

impl Settings {
    /// Finds the setting that makes a mistake harmless.
    pub fn making_up_for(&self, mistake: Setting) -> Option<Setting> {
        self.iter().find(|other| MADE_UP_FOR.contains(&(&mistake.to_string(), &other.to_string())))
    }
}

/// Lists the built-in protocols that run a user's program, each with its language.
pub(super) fn languages() -> impl Iterator<Item = (Language, &'static Entry)> {
    let all = ARENAS.iter().flat_map(|arena| arena.descriptors().zip(arena.protocols()));
    all.filter_map(|(descriptor, entry)| Some((descriptor.language?, entry)))
}

/// A scenario that exposes a mistake: the law breaks with the mistake, and holds without it.
#[derive(Debug, PartialEq, Eq)]
pub struct Workload {
    /// A switch and its value in script syntax, which `settings` uses too. Empty if the protocol itself is the mistake.
    pub mistake: &'static str,
    pub law: Law,
    pub settings: &'static [&'static str],
    /// The faults that the search may inject.
    pub faults: &'static [Fault],
    /// The nodes that the faults may hit. An empty list means all nodes.
    pub victims: &'static [&'static str],
    /// Script lines to play before the search starts, if the mistake needs more faults than a search can try.
    pub opening: &'static str,
}

/// Begins a workload in which `mistake` breaks `law`, with the default settings and no faults.
pub const fn shows(mistake: &'static str, law: Law) -> Workload {
    Workload { mistake, law, settings: &[], faults: &[], victims: &[], opening: "" }
}

impl Workload {
    pub const fn with(self, settings: &'static [&'static str]) -> Workload {
        Workload { settings, ..self }
    }

    pub const fn under(self, faults: &'static [Fault]) -> Workload {
        Workload { faults, ..self }
    }

    pub const fn of(self, victims: &'static [&'static str]) -> Workload {
        Workload { victims, ..self }
    }

    pub const fn after(self, opening: &'static str) -> Workload {
        Workload { opening, ..self }
    }
}
