//! Finds the variables of the environment that choose between a few ways, such as `os.getenv("GATEWAY") == "sdk"`.
//!
//! The search can try every way. A test of such a variable is then as good as a constant.

use std::collections::{BTreeMap, BTreeSet};

use super::graph::{Graph, Id, Kind, Node};
use super::taint;
use super::vocabulary::is_in;
use super::walks::FARTHEST;

/// The variables that are set, with their values.
pub(crate) type Environment = Vec<(String, String)>;

/// The value that stands for all with which the program does not compare a variable.
pub(crate) const ANY_OTHER: &str = "other";

/// Each takes a whole search.
const MOST_ENVIRONMENTS: usize = 8;

/// The arguments of a call that reads a variable.
pub(super) struct Reading {
    pub name: Id,
    pub default: Option<Id>,
}

/// A test of a variable.
struct Switch<'p> {
    test: Id,
    /// The input of the test that has the variable.
    value: Id,
    /// Several if a function of the user reads them.
    names: Vec<&'p str>,
    /// The values that give the outcomes which the default does not.
    wanted: Vec<&'p str>,
    /// The values that are enough if the variable has no other test.
    enough: Vec<&'p str>,
}

impl<'p> Graph<'p> {
    /// Takes the variables out of their tests, and lists the environments that try these tests, except the empty one.
    /// `None`: there is no such test, or they have too many outcomes together.
    pub(super) fn fix_switches(&mut self) -> Option<Vec<Environment>> {
        let tests: Vec<_> = (0..self.nodes.len()).filter_map(|it| self.switch(it)).collect();
        let mut values: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
        for Switch { names, wanted, enough, .. } in &tests {
            for name in names {
                let is_alone = tests.iter().filter(|it| it.names.contains(name)).count() == 1;
                values.entry(name).or_default().extend(if is_alone { enough } else { wanted });
            }
        }
        let mut all = vec![Environment::new()];
        for (name, values) in values {
            for before in all.clone() {
                let with = |it: &&str| [&before[..], &[(name.into(), (*it).into())]].concat();
                all.extend(values.iter().map(with));
            }
            if all.len() > MOST_ENVIRONMENTS + 1 {
                return None;
            }
        }
        let constant = self.add(Kind::Computed, Vec::new(), self.nodes[tests.first()?.test].site);
        for Switch { test, value, .. } in tests {
            // `get` has its index as an argument, too.
            let is_compared = self.nodes[test].kind == Kind::Matched;
            let users = self.nodes.iter_mut().enumerate().filter(|it| is_compared || it.0 == test);
            let inputs = users.flat_map(|it| &mut it.1.inputs);
            inputs.filter(|it| **it == value).for_each(|it| *it = constant);
        }
        self.nodes.iter_mut().for_each(|it| it.taint = 0);
        self.spread_taints();
        Some(all.split_off(1))
    }

    fn switch(&self, test: Id) -> Option<Switch<'p>> {
        let Node { kind, inputs, .. } = &self.nodes[test];
        let has_setting = |it: &Id| self.nodes[*it].taint & taint::SETTING != 0;
        let at = inputs.iter().take(2).position(has_setting)?;
        let compared = match (kind, &inputs[..], at) {
            (Kind::Matched, [_, other], 0) if self.nodes[*other].kind == Kind::State => {
                self.members(self.nodes[*other].inputs[0])?
            }
            (Kind::Matched, [_, _], _) => self.written_out(inputs[1 - at])?,
            (Kind::Searched, [_, all], 0) => self.members(*all)?,
            (Kind::Truth | Kind::Guard | Kind::Choice(taint::SAMPLED), [_], _)
            | (Kind::Exists, _, 0) => Vec::new(),
            _ => return None,
        };
        let reading = self.reading(inputs[at])?;
        let names = self.written_out(reading.name)?;
        let [default] = reading.default.map_or(Some(vec![""]), |it| self.written_out(it))?[..]
        else {
            return None;
        };
        let is_default = |it: &&str| it.eq_ignore_ascii_case(default);
        let mut wanted: Vec<&str> = compared.iter().copied().filter(|it| *it != default).collect();
        match kind {
            Kind::Matched | Kind::Searched if compared.contains(&ANY_OTHER) => return None,
            Kind::Matched | Kind::Searched => {
                wanted.extend(compared.iter().any(is_default).then_some(ANY_OTHER));
            }
            // `match` compares with patterns.
            _ if self.nodes.iter().any(|it| it.kind == Kind::Matched && it.inputs == [test]) => {
                return None;
            }
            _ => wanted.push(if default.is_empty() { "1" } else { "" }),
        }
        // `in ("1", "true", "yes")` has two outcomes, and only a digit is sure to be found in any case.
        let is_flag =
            *kind == Kind::Searched && wanted.contains(&"1") && !wanted.contains(&ANY_OTHER);
        let enough = if is_flag { vec!["1"] } else { wanted.clone() };
        Some(Switch { test, value: inputs[at], names, wanted, enough })
    }

    /// Lists the keys or items of a collection, if all are texts that are written out.
    fn members(&self, all: Id) -> Option<Vec<&'p str>> {
        self.sources(all).find_map(|it| self.members.get(&it).cloned())
    }

    /// Finds the reading that a value always is, apart from its case and from spaces around it.
    fn reading(&self, mut value: Id) -> Option<&Reading> {
        for _ in 0..FARTHEST {
            if let Some(reading) = self.readings.get(&value) {
                return Some(reading);
            }
            let tidies = self.calls.iter().find(|it| {
                it.node == value && is_in("lower upper strip", it.name) && it.arguments.is_empty()
            });
            value = match tidies {
                Some(call) => call.receiver.filter(|_| call.runs.is_empty())?,
                None => self.only_source(value)?,
            };
        }
        None
    }
}
