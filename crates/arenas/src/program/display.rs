//! What the page shows of a running program: its listing, its line and its variables.

use std::collections::BTreeMap;
use std::sync::Mutex;

use faultline_kernel::Rule;
use faultline_kernel::text::Text;

use super::call::Need;
use super::{Program, Suspended, lock};
use crate::actor::{Cursor, Source};
use crate::{Glance, Row};

impl Program {
    pub fn listing(&self, title: Text) -> Source {
        let lines = (1..).zip(self.source().lines().map(String::from)).collect();
        Source { title: title.into(), lines }
    }

    /// Describes the memory of a node whose program is paused at `place`.
    pub fn glance_at(&self, place: &Suspended) -> Glance {
        if place.need == Need::Order {
            return Glance { badge: Some(Text::new("idle", "空闲").into()), ..Glance::default() };
        }
        let line = Text::new("line {}", "第 {} 行").with([place.line.into()]);
        let code = Row::new(line.clone(), self.line(place.line));
        let variables = place.variables.iter().map(|(name, value)| Row::new(name, value));
        Glance {
            badge: Some(line),
            busy: true,
            memory: [code].into_iter().chain(variables).collect(),
            ..Glance::default()
        }
    }
}

impl Suspended {
    pub fn cursor(&self) -> Option<Cursor> {
        let cursor = || Cursor { line: self.line, is_ready: false, values: self.variables.clone() };
        (self.need != Need::Order).then(cursor)
    }

    /// Returns the rule of a step that resumes here, named after the line. An idle program has none.
    pub fn rule(&self) -> Option<Rule> {
        /// The leaked names, since a rule's name must be static. The leak is small, because programs have few lines.
        static NAMES: Mutex<BTreeMap<u32, &'static str>> = Mutex::new(BTreeMap::new());
        let line = self.line;
        let name = || &*format!("line {line}").leak();
        (line > 0).then(|| Rule(lock(&NAMES).entry(line).or_insert_with(name)))
    }
}
