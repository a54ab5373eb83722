//! Finds the built-in protocols by name, and defines the setup that a run starts from.

mod draws;

use faultline_arenas::ledger::Law;
use faultline_arenas::settings::{Setting, Settings, Value};
use faultline_arenas::simulation::Simulation;
use faultline_kernel::text::Text;
use faultline_kernel::{Rng, Seed};

pub use faultline_arenas::{ARENAS, Arena, Entry, Name};

use crate::own_names::{Nameable, OwnNames, Renaming};
pub use draws::Draws;

/// Lists the built-in protocols.
pub fn all() -> impl Iterator<Item = &'static Entry> {
    ARENAS.iter().flat_map(|arena| arena.protocols())
}

/// Lists the names of the built-in protocols, each with its arena.
pub fn names() -> impl Iterator<Item = (&'static Arena, &'static Name)> {
    ARENAS.iter().flat_map(|arena| arena.names().iter().map(|name| (*arena, name)))
}

/// Finds a built-in protocol: `find("lock", "redis")`.
pub fn find(arena: &str, id: &str) -> Option<&'static Entry> {
    all().find(|entry| entry.arena.id == arena && entry.id == id)
}

/// Lists every built-in protocol with its name.
pub fn entries() -> impl Iterator<Item = (&'static Entry, &'static Name)> {
    ARENAS.iter().flat_map(|arena| arena.protocols().zip(arena.names()))
}

/// Finds a law by name in any arena. Laws with the same name count as the same law.
pub fn law(name: &str) -> Option<Law> {
    // A protocol may have a copy of its arena with laws of its own.
    let arenas = ARENAS.iter().copied().chain(all().map(|entry| entry.arena));
    arenas.flat_map(|arena| arena.laws).copied().find(|law| law.name == name)
}

/// A run's starting point: protocol, settings, seed. The same setup and the same actions give the
/// same worlds on every platform.
#[derive(Clone, Debug)]
pub struct Setup {
    /// The protocol, built in or your own.
    pub entry: &'static Entry,
    /// The values of the protocol's switches and quantities.
    pub settings: Settings,
    /// The source of the run's random draws, such as the latencies of messages.
    pub seed: Seed,
    /// The steps that get another of the seed's draws than their own. Most runs have none.
    pub draws: Draws,
    /// The user's own names for what is shown. Setups that differ only in these are equal.
    pub names: OwnNames,
}

impl Setup {
    /// Returns this setup with another protocol. Settings that the new protocol does not have are dropped.
    pub fn under(&self, entry: &'static Entry) -> Setup {
        Setup { entry, settings: self.settings.under(entry.knobs), ..self.clone() }
    }
}

impl PartialEq for Setup {
    fn eq(&self, other: &Self) -> bool {
        (self.entry.arena, self.entry.id) == (other.entry.arena, other.entry.id)
            && self.settings == other.settings
            && (self.seed, &self.draws) == (other.seed, &other.draws)
    }
}

impl Eq for Setup {}

impl Setup {
    /// Sets up a protocol with default settings and seed 1.
    pub fn of(entry: &'static Entry) -> Setup {
        let settings = Settings::defaults(entry.knobs);
        let (draws, names) = Default::default();
        Setup { entry, settings, seed: Seed::Number(1), draws, names }
    }

    /// Returns the random numbers of a step. Steps count from 1.
    pub fn rng(&self, step: usize) -> Rng {
        self.draws.rng(self.seed, step)
    }

    /// Lists the assumptions that a good result for this setup depends on.
    pub fn assumptions(&self) -> Vec<Text> {
        self.entry.assumptions(&self.settings)
    }

    /// Tells whether a setting is a design mistake in this setup. A run from given logs asks about the protocol of the
    /// paper, so there the paper's settings are none.
    pub fn is_mistake(&self, setting: &Setting) -> bool {
        matches!(setting.value, Value::Choice(choice) if choice.is_mistake)
            && (self.settings.logs().is_empty()
                || !self.entry.descriptor().as_in_paper.contains(&&*setting.to_string()))
    }

    /// Returns what puts this setup's own names into a text.
    pub fn renaming(&self) -> Renaming {
        if self.names.is_empty() { Renaming::default() } else { Renaming::of(&self.open()) }
    }

    /// Builds the simulation, before its first step.
    pub fn open(&self) -> Simulation {
        let world = (self.entry.open)(&self.settings);
        let mut world = match self.entry.descriptor().dialect {
            Some(dialect) => world.speaking(dialect),
            None => world,
        };
        if !self.names.is_empty() {
            let all = Nameable::all(std::slice::from_ref(&world));
            Renaming::new(&all, &self.names).give_to(&mut world);
        }
        world
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_protocol_is_named() {
        let ids: Vec<_> = all().map(|entry| (entry.arena, entry.id)).collect();
        let named: Vec<_> = names().map(|(arena, name)| (arena, name.id)).collect();
        assert_eq!(ids, named);
    }

    /// Opening reads the settings, so a mistyped value or a time read as a count fails here.
    #[test]
    fn every_protocol_opens_with_every_value_of_every_switch() {
        for entry in all() {
            assert!(!Setup::of(entry).open().names().is_empty(), "{}", entry.id);
            for switch in entry.knobs.switches {
                for value in switch.values {
                    let mut setup = Setup::of(entry);
                    setup.settings.set(switch.name, value.name).unwrap();
                    assert!(setup.settings.is_at(switch, value.name));
                    assert!(!setup.open().names().is_empty(), "{}", entry.id);
                }
            }
        }
    }

    /// Catches a string literal that continues on the next source line without a backslash.
    #[test]
    fn no_text_has_a_gap_in_it() {
        for entry in all() {
            let words = format!("{:?} {:?}", entry.gloss, entry.knobs);
            assert!(!words.contains("  "), "{}: {words}", entry.id);
        }
    }
}
