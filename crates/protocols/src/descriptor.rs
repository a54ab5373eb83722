//! The private part of a built-in protocol's definition. Other crates build [`Entry`]s, so `Entry` cannot gain fields.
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
use crate::{Arena, DESCRIPTORS, Entry};

/// A protocol's guarantee, weaknesses, language, dialect and assumptions, and the workloads that expose its mistakes.
pub struct Descriptor {
    id: &'static str,
    /// The protocol's guarantee. `None` only for another crate's protocol.
    pub guarantee: Option<Guarantee>,
    pub(super) weaknesses: &'static [Weakness],
    /// The language of the user's program, if the protocol runs one.
    pub(crate) language: Option<Language>,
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
    pub(super) const fn of(en: &'static str, zh: &'static str) -> Self {
        Guarantee { is_none: false, text: Text::new(en, zh) }
    }

    pub(super) const fn none(en: &'static str, zh: &'static str) -> Self {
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

    pub(super) const fn of(id: &'static str, guarantee: Guarantee) -> Descriptor {
        Descriptor { id, guarantee: Some(guarantee), ..Descriptor::EMPTY }
    }

    /// Sets the weaknesses. The first is the protocol's classic failure.
    pub(super) const fn weaknesses(self, weaknesses: &'static [Weakness]) -> Descriptor {
        Descriptor { weaknesses, ..self }
    }

    pub(super) const fn running(self, language: Language) -> Descriptor {
        Descriptor { language: Some(language), ..self }
    }

    pub(super) const fn dialect(self, dialect: &'static Dialect) -> Descriptor {
        Descriptor { dialect: Some(dialect), ..self }
    }

    pub(super) const fn assuming(self, assumptions: &'static [Assumption]) -> Descriptor {
        Descriptor { assumptions, ..self }
    }

    pub(super) const fn workloads(self, workloads: &'static [Workload]) -> Descriptor {
        Descriptor { workloads, ..self }
    }

    pub(super) const fn only_costly(self, only_costly: &'static [&'static str]) -> Descriptor {
        Descriptor { only_costly, ..self }
    }

    pub(super) const fn formation(self, formation: Formation) -> Descriptor {
        Descriptor { formation, ..self }
    }

    pub(super) const fn among_peers(self) -> Descriptor {
        Descriptor { is_peer_lock: true, ..self }
    }

    pub(super) const fn by_majority(self) -> Descriptor {
        Descriptor { needs_majority: true, ..self }
    }

    pub(super) const fn taking_logs(self, as_in_paper: &'static [&'static str]) -> Descriptor {
        Descriptor { as_in_paper, ..self }
    }

    /// Tells whether the protocol can start from [given logs](crate::settings::GivenLogs).
    pub fn takes_logs(&self) -> bool {
        !self.as_in_paper.is_empty()
    }

    fn all() -> impl Iterator<Item = (&'static Arena, &'static Descriptor)> {
        DESCRIPTORS.iter().flat_map(|(arena, modules)| {
            modules.iter().copied().flatten().map(|descriptor| (*arena, descriptor))
        })
    }

    fn entry_in(&self, arena: &Arena) -> Option<&'static Entry> {
        arena.protocols.iter().copied().flatten().find(|entry| entry.id == self.id)
    }
}

impl Entry {
    /// Returns the protocol's descriptor, or an empty one for another crate's protocol.
    pub fn descriptor(&self) -> &'static Descriptor {
        DESCRIPTORS
            .iter()
            .filter(|(arena, _)| *arena == self.arena)
            .flat_map(|(_, modules)| modules.iter().copied().flatten())
            .find(|descriptor| descriptor.id == self.id)
            .unwrap_or(&Descriptor::EMPTY)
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
    Descriptor::all()
        .filter_map(|(arena, descriptor)| Some((descriptor.language?, descriptor.entry_in(arena)?)))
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
pub(super) const fn shows(mistake: &'static str, law: Law) -> Workload {
    Workload { mistake, law, settings: &[], faults: &[], victims: &[], opening: "" }
}

impl Workload {
    pub(super) const fn with(self, settings: &'static [&'static str]) -> Workload {
        Workload { settings, ..self }
    }

    pub(super) const fn under(self, faults: &'static [Fault]) -> Workload {
        Workload { faults, ..self }
    }

    pub(super) const fn of(self, victims: &'static [&'static str]) -> Workload {
        Workload { victims, ..self }
    }

    pub(super) const fn after(self, opening: &'static str) -> Workload {
        Workload { opening, ..self }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::settings::{Knobs, SHORTEST_SLEEP, Settings, Value};
    use crate::{ARENAS, cache};

    #[test]
    fn every_protocol_has_one_descriptor_with_a_weakness() {
        let entries = || ARENAS.iter().flat_map(|arena| arena.protocols).copied().flatten();
        let described: Vec<_> =
            Descriptor::all().map(|(arena, descriptor)| (arena, descriptor.id)).collect();
        assert_eq!(described, Vec::from_iter(entries().map(|entry| (entry.arena, entry.id))));
        for entry in entries() {
            assert!(!entry.descriptor().weaknesses.is_empty(), "{} needs a weakness", entry.id);
        }
    }

    #[test]
    fn a_descriptor_names_one_protocol_and_its_mistakes() {
        let mut others = Vec::new();
        for (arena, descriptor) in Descriptor::all() {
            let entry = descriptor.entry_in(arena).expect(descriptor.id);
            let is_mistake = |setting: &str| {
                let (switch, value) = setting.split_once(' ').expect(setting);
                let mut settings = Settings::defaults(entry.knobs);
                settings.set(switch, value).expect(setting);
                matches!(settings.get(switch), Some(Value::Choice(choice)) if choice.is_mistake)
            };
            let shown = descriptor.workloads.iter().map(|workload| workload.mistake);
            let named = shown.chain(descriptor.only_costly.iter().copied());
            others.extend(named.filter(|setting| !setting.is_empty() && !is_mistake(setting)));
        }
        // Raft's leases are sound while clocks keep their speed. Their workload tests that limit.
        assert_eq!(others, ["reads lease"]);
    }

    #[test]
    fn a_protocol_of_the_same_name_in_another_arena_has_no_descriptor() {
        let (_, python) = languages().next().unwrap();
        assert_eq!(Entry { arena: &cache::ARENA, ..*python }.descriptor().language, None);
    }

    #[test]
    fn a_protocols_knobs_tell_its_language() {
        for entry in ARENAS.iter().flat_map(|arena| arena.protocols).copied().flatten() {
            assert_eq!(entry.knobs.language(), entry.descriptor().language, "{}", entry.id);
        }
        let of_another_crate = Knobs { switches: &[], quantities: &[SHORTEST_SLEEP] };
        assert_eq!(of_another_crate.language(), Some(Language::Python));
    }
}
