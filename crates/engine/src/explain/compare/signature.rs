//! Describes a step so that it can be compared across runs: with names instead of node ids, and without times.

use faultline_arenas::simulation::{Event, StepRecord};
use faultline_kernel::{Action, Fingerprint};

use super::align::SAME;
use super::{Alike, Side};
use crate::script::Vocabulary;

/// A step's description. It has fingerprints in place of texts, because an alignment compares millions of pairs.
pub(super) struct Signature {
    /// The node that acted, or that a message was for.
    pub(super) lane: String,
    /// The message's sender, the timer or the instruction. Only steps with equal causes can be
    /// paired.
    cause: Fingerprint,
    /// The message's text.
    text: Fingerprint,
    rule: Fingerprint,
    /// The cause, the message's fate, the rule, and the receivers of the messages that the step sent.
    outline: Fingerprint,
    /// The outline, with the texts of all messages and the events.
    whole: Fingerprint,
    happened: Vec<NamedEvent>,
}

/// An event, with node names in place of node ids.
#[derive(Hash)]
struct NamedEvent {
    verb: &'static str,
    numbers: Vec<(&'static str, String)>,
}

pub(super) fn signatures(side: Side<'_>) -> Vec<Signature> {
    let names = Vocabulary::of(side.timeline.setup());
    let run = side.run();
    let records = (1..=run.len()).map_while(|step| run.record(step));
    records.map(|record| Signature::of(&record, &names)).collect()
}

impl Signature {
    fn of(record: &StepRecord, names: &Vocabulary) -> Signature {
        let action = &record.step.action;
        let meant = match *action {
            Action::Deliver(at) | Action::Drop(at) | Action::Duplicate(at) => Some(at.to),
            Action::Delay(at, _) => Some(at.to),
            Action::Cut(_, to) | Action::Heal(_, to) => Some(to),
            _ => None,
        };
        let node = record.node.or(meant);
        let cause = match (action, &record.fired) {
            (Action::Deliver(at), _) => format!("from {}", names.name(at.from)),
            (_, Some(timer)) => format!("timer {timer}"),
            _ => names.action(action),
        };
        let arrived = record.arrived.as_ref();
        let text = arrived.map_or("", |arrived| &arrived.text);
        let fate = arrived.map(|arrived| arrived.fate as u8);
        let receivers = Vec::from_iter(record.sent.iter().map(|sent| names.name(sent.at.to)));
        let sent = Vec::from_iter(record.sent.iter().map(|sent| &sent.text));
        let happened = Vec::from_iter(record.events.iter().map(|it| NamedEvent::of(it, names)));
        let outline = Fingerprint::of(&(&cause, fate, record.rule, receivers));
        Signature {
            lane: node.map_or_else(String::new, |node| names.name(node)),
            cause: Fingerprint::of(cause.as_str()),
            text: Fingerprint::of(text),
            rule: Fingerprint::of(record.rule.unwrap_or_default()),
            outline,
            whole: Fingerprint::of(&(outline, text, sent, &happened)),
            happened,
        }
    }

    /// Scores how well two steps match. Returns 0 if they cannot be paired.
    pub(super) fn similarity(&self, other: &Signature) -> u16 {
        if self.cause != other.cause {
            0
        } else if self.whole == other.whole {
            SAME
        } else {
            1 + u16::from(self.rule == other.rule) + u16::from(self.text == other.text)
        }
    }

    pub(super) fn alike(&self, other: &Signature) -> Alike {
        let happened = self.happened.len() == other.happened.len()
            && self.happened.iter().zip(&other.happened).all(|(one, other)| one.agrees(other));
        if self.whole == other.whole {
            Alike::Same
        } else if self.outline == other.outline && happened {
            Alike::Reworded
        } else {
            Alike::Differs
        }
    }
}

impl NamedEvent {
    fn of(event: &Event, names: &Vocabulary) -> NamedEvent {
        let said = |(key, number): &(&'static str, u64)| match u8::try_from(*number) {
            Ok(node) if *key == "node" => (*key, names.name(faultline_kernel::NodeId(node))),
            _ => (*key, number.to_string()),
        };
        NamedEvent { verb: event.verb.name, numbers: event.numbers.iter().map(said).collect() }
    }

    /// Returns whether two events have the same verb and agree on the values that both have. One run may have fencing
    /// tokens where the other has none.
    fn agrees(&self, other: &NamedEvent) -> bool {
        let same = |(key, value): &(&'static str, String)| {
            let theirs = other.numbers.iter().find(|(known, _)| known == key);
            theirs.is_none_or(|(_, theirs)| theirs == value)
        };
        self.verb == other.verb && self.numbers.iter().all(same)
    }
}
