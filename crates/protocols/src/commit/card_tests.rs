//! Tests that the nodes' cards show the important state of a run.

use faultline_arenas::Entry;
use faultline_arenas::card::{Item, Tally};
use faultline_arenas::settings::Settings;
use faultline_arenas::simulation::Simulation;
use faultline_arenas::wording::Phrase;
use faultline_kernel::{Action, NodeId, Seed, Step};

use super::{outbox, seata_at, tcc, two_phase};

/// A run that a test steps through while it checks the cards.
pub(crate) struct Story(Simulation);

impl Story {
    pub(crate) fn of(entry: &Entry, changes: &[(&str, &str)]) -> Story {
        let mut settings = Settings::defaults(entry.knobs);
        for (name, value) in changes {
            settings.set(name, value).expect("a setting of this protocol");
        }
        Story((entry.open)(&settings))
    }

    pub(crate) fn node(&self, name: &str) -> NodeId {
        NodeId(self.0.names().iter().position(|it| it == name).expect("a node's name") as u8)
    }

    pub(crate) fn act(&mut self, action: Action) {
        self.take(&Step::now(action));
    }

    fn take(&mut self, step: &Step) {
        self.0.advance(step, &mut Seed::Least.rng(0)).expect("a possible step");
    }

    /// Runs until the node's card matches `expected`, written as `memory | disk`. Panics if that never happens.
    #[track_caller]
    pub(crate) fn reaches(&mut self, name: &str, expected: &str) {
        let mut seen = Vec::new();
        for _ in 0..200 {
            let card = self.0.card(self.node(name)).expect("a node");
            let list =
                |items: &[Item]| items.iter().filter_map(read).collect::<Vec<_>>().join(", ");
            let text = format!("{} | {}", list(&card.memory), list(&card.disk));
            if text.trim() == expected {
                return;
            }
            seen.push(text);
            let Some(wait) = self.0.horizon() else { break };
            self.take(&Step { wait, action: self.0.due_within(wait).remove(0) });
        }
        seen.dedup();
        panic!("{name} never shows `{expected}`, only {seen:#?}");
    }
}

fn english(phrase: &Phrase) -> String {
    match phrase {
        Phrase::Data(data) => data.clone(),
        Phrase::Time(span) => span.to_string(),
        Phrase::Words(text, values) => {
            values.iter().fold(text.en.to_string(), |all, it| all.replacen("{}", &english(it), 1))
        }
    }
}

fn read(item: &Item) -> Option<String> {
    Some(match item {
        Item::Space => return None,
        Item::Count(label, _) => english(label),
        Item::Fact(label, value) | Item::Token(label, value) => {
            format!("{} {}", english(label), english(value))
        }
        Item::Amount(label, amount) => format!("{} {amount}", english(label)),
        Item::Slip(it) => format!("{} {} {:?}", english(&it.label), english(&it.value), it.stamp),
        Item::Position(label) => english(label),
        Item::Queue(label, tickets) => {
            tickets.iter().fold(english(label), |all, (it, _)| all + " " + &english(it))
        }
        Item::Tally(Tally { label, votes, .. }) => {
            let yes = votes.iter().filter(|(_, vote)| *vote == Some(true)).count();
            format!("{} {yes}/{}", english(label), votes.len())
        }
        Item::Log(cells) => cells.iter().fold("log".into(), |all, it| {
            let term = it.term.map_or(0, |(_, term)| term);
            let doubt = if it.is_committed { "" } else { "?" };
            format!("{all} [{}/{term} {}{doubt}]", it.index, english(&it.text))
        }),
        Item::Crowd(label, count) => format!("{} {count}", english(label)),
        other => format!("{other:?}"),
    })
}

#[test]
fn two_phase_commit_shows_promises_votes_and_a_decision_that_survives_a_crash() {
    let mut story = Story::of(&two_phase::ENTRIES[0], &[]);
    story.act(Action::Command(0));
    story.reaches("transfers", "phase 1 PREPARE, votes 0/2 |");
    story.reaches("bank-north", "| alice 1000.00, promised -100.00 Tentative");
    story.reaches("transfers", "phase 1 PREPARE, votes 1/2 |");
    story.reaches("transfers", "phase 2 COMMIT, acks 0/2 | transfer 7 COMMIT Done");
    story.act(Action::Crash { node: story.node("transfers"), keep: 0 });
    story.reaches("transfers", "| transfer 7 COMMIT Done");
    story.reaches("bank-north", "| alice 900.00, committed -100.00 Done");
}

#[test]
fn tcc_shows_usable_and_reserved_money_until_a_cancel_releases_it() {
    let mut story = Story::of(&tcc::ENTRIES[0], &[]);
    story.act(Action::Crash { node: story.node("bank-south"), keep: 0 });
    story.act(Action::Command(0));
    story.reaches("bank-north", "| alice 1000.00, usable 900.00, reserved 100.00 Tentative");
    story.reaches("bank-north", "| alice 1000.00, Cancel 7 released Refused");
    story.act(Action::Restart(story.node("bank-south")));
    story.reaches("bank-south", "| bob 0.00, Cancel 7 before Try Refused");
}

#[test]
fn a_late_row_is_skipped_only_by_a_relay_with_a_position() {
    for (relay, late, position) in
        [("by-position", "skipped Wrong", ", relay is here"), ("unsent", "in outbox Open", "")]
    {
        let mut story = Story::of(&outbox::ENTRIES[0], &[("transfers", "2"), ("relay", relay)]);
        let rows = |first| format!("event 1 {first}, event 2 sent Done{position}");
        let open = "uncommitted Tentative";
        story.act(Action::Command(0));
        story.reaches("bank-north", &format!("| alice 1000.00{position}, event 1 {open}"));
        story.act(Action::Pause(story.node("transfers")));
        story.act(Action::Command(2));
        story.reaches("bank-north", &format!("| alice 900.00, {}", rows(open)));
        story.act(Action::Resume(story.node("transfers")));
        story.reaches("bank-north", &format!("| alice 800.00, {}", rows(late)));
    }
}

#[test]
fn a_dirty_write_is_damage_once_its_transfer_is_undone() {
    let mut story = Story::of(&seata_at::ENTRIES[0], &[("other-writes", "plain")]);
    story.act(Action::Crash { node: story.node("bank-north"), keep: 0 });
    story.act(Action::Command(0));
    story.reaches("transfers", "| transfer 7 begun Open, global lock bob");
    story.reaches(
        "bank-south",
        "| bob 0.00, transfer 7 100.00 Done, undo record → 0.00 Open, dirty write -100.00 Done",
    );
    story.reaches("bank-south", "| bob 0.00, dirty write -100.00 Wrong");
}
