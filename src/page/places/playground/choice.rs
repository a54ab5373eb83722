//! The state of the Playground's home: choosing a protocol, or resuming an open run.

use faultline_engine::catalog::{self, Entry};
use faultline_protocols::descriptor::Guarantee;

use crate::page::places::learn::find::Found;
use crate::page::player::run::Run;
use crate::page::shell::place::Place;
use crate::page::state::State;

pub(super) fn guarantee(entry: &Entry) -> Option<&'static Guarantee> {
    entry.descriptor().guarantee.as_ref()
}

/// Lists the protocols that a query names. If it names none, for example a symptom, lists the
/// protocols of the matching lessons.
pub(super) fn protocols_in(found: &Found) -> Vec<&'static Entry> {
    let nearest = found.known.iter().filter_map(|(known, _)| super::find(known.nearest));
    let mut all: Vec<_> = nearest.chain(found.protocols.iter().map(|(entry, _)| *entry)).collect();
    if all.is_empty() {
        all.extend(found.lessons.iter().map(|lesson| lesson.subject().entry));
    }
    catalog::all().filter(|entry| all.iter().any(|other| std::ptr::eq(*entry, *other))).collect()
}

#[derive(Clone, PartialEq)]
pub(crate) enum Choice {
    /// Resume the run at this index.
    Run(usize),
    /// Show only the protocols that match this query.
    Find(String),
}

impl State {
    /// Lists the Playground's runs with their indices.
    pub(super) fn played(&self) -> impl DoubleEndedIterator<Item = (usize, &Run)> {
        self.runs.iter().enumerate().filter(|(_, run)| run.place == Place::Playground)
    }

    pub(crate) fn choose(&mut self, choice: Choice) {
        match choice {
            Choice::Find(query) => self.protocol_query = query,
            Choice::Run(at) if at == self.at => self.screen.is_home = false,
            Choice::Run(at) => {
                self.make_way();
                self.show_run(at);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use faultline_engine::words::Lang;
    use faultline_protocols::settings::Value;

    use super::*;
    use crate::page::state::message::Message;
    use crate::page::state::{Act, PlayAct};

    #[test]
    fn every_protocol_has_one_line_on_its_guarantee() {
        for entry in catalog::all() {
            let text = guarantee(entry).expect(entry.id).text;
            assert!(text.say(Lang::En).len() <= 90, "{} needs more than a line", entry.id);
            assert!(text.say(Lang::Zh).ends_with('。'), "{} lacks its Chinese", entry.id);
        }
    }

    #[test]
    fn a_protocol_reopens_as_it_was_left_and_its_defaults_open_beside_that() {
        let mut page = State::new(Lang::En, true);
        page.act(Act::Play(PlayAct::BeginAgain));
        let without_fencing = page.run().clone();
        let reopens = |page: &mut State, run: &Run| {
            for detour in ["playground", "playground/agree/raft", "learn"] {
                page.act(Act::Follow(detour.into()));
                page.act(Act::Follow("playground/lock/redis".into()));
                assert!(!page.screen.is_home && page.run().is(run), "after {detour}");
            }
        };
        reopens(&mut page, &without_fencing);

        page.act(Act::OpenProtocol("lock/redis".into()));
        let with_defaults = page.run().clone();
        assert!(with_defaults.look().setup().settings.changed().is_empty());
        reopens(&mut page, &with_defaults);

        page.update(Message::Playground(Choice::Run(page.index_of(&without_fencing).unwrap())));
        reopens(&mut page, &without_fencing);
    }

    #[test]
    fn a_shop_opens_with_every_cure_on() {
        for entry in catalog::all().filter(|entry| entry.arena.id == "checkout") {
            let settings = crate::page::places::playground::defaults(entry).settings;
            for switch in entry.knobs.switches {
                let Some(Value::Choice(value)) = settings.get(switch.name) else { continue };
                assert!(!value.is_mistake, "{}: {}", entry.id, switch.name);
            }
        }
    }
}
