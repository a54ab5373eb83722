//! Messages as a caption names them, and what a node sends.

use faultline_arenas::card::Machine;
use faultline_arenas::simulation::Sent;
use faultline_arenas::wording::Phrase;
use faultline_kernel::{Action, NodeId};

use super::CaptionedStep;
use crate::words::Lang;
use crate::words::narrate::fragments::{list, name};
use crate::words::narrate::labels::{phrase, send_clause};

/// A message's short label, classified by how a sentence can use it.
pub(super) enum Label {
    /// A protocol's name for a message: `PREPARE`, `Promise 2b`.
    Name(String),
    /// Plain words or an amount, such as `unpaid` or `100.00`.
    Words(String),
    None,
}

impl CaptionedStep<'_> {
    pub(super) fn machine(&self, node: NodeId) -> Machine {
        self.after.machines()[node.index()]
    }

    /// Tells whether a node mostly answers requests.
    pub(super) fn serves(&self, node: NodeId) -> bool {
        self.machine(node).is_store()
    }

    pub(super) fn label(&self, from: NodeId, short: &Phrase, wire: &str) -> Label {
        let label = phrase(self.lang, short);
        let is_data = matches!(short, Phrase::Data(_));
        let is_amount = label.trim_matches(|sign: char| "-.0123456789".contains(sign)).is_empty();
        // A message's name is not translated, so it is ASCII even in Chinese.
        let is_name = phrase(Lang::Zh, short).is_ascii()
            && label.starts_with(|letter: char| letter.is_ascii_uppercase());
        // A database's answer only repeats the statement's keyword.
        if is_name && self.machine(from) != Machine::Database {
            Label::Name(label)
        } else if is_name || is_data && wire.starts_with(&label) && !is_amount {
            Label::None
        } else {
            Label::Words(label.replace(['“', '”'], ""))
        }
    }

    /// Describes the main message that the node sends, as a clause without a subject. A broadcast counts as one
    /// message.
    pub(super) fn sends(&self) -> Vec<String> {
        let CaptionedStep { lang, names, record, .. } = *self;
        let asker = record.arrived.as_ref().map(|arrived| arrived.at.from);
        let telling =
            record.sent.iter().find(|sent| sent.means.is_some() || Some(sent.at.to) == asker);
        let Some(first) = telling.or(record.sent.first()) else { return Vec::new() };
        if matches!(record.step.action, Action::Crash { .. }) {
            return Vec::new();
        }
        let is_same = |sent: &&Sent| sent.means == first.means && sent.short == first.short;
        let mut to: Vec<_> =
            record.sent.iter().filter(is_same).map(|sent| name(names, sent.at.to)).collect();
        to.dedup();
        let goes_back = to.len() == 1 && asker == Some(first.at.to);
        let answers = goes_back && self.serves(first.at.from);
        // The clause is worded for one receiver: “asks each of a and b for its vote”.
        let to = match to.len() {
            1 => list(lang, &to),
            2 => self.say("each of {}", "{}", &[&list(lang, &to)]),
            many => self.say("each of {1} machines", "{0}", &[&list(lang, &to), &many.to_string()]),
        };
        let label = self.label(first.at.from, &first.short, &first.text);
        let clause = match (label, &first.means) {
            (Label::Name(label), _) if answers => self.say("answers {}", "返回 {}", &[&label]),
            (Label::Words(label), _)
                if answers && !phrase(Lang::En, &first.short).ends_with('?') =>
            {
                self.say("answers “{}”", "返回“{}”", &[&label])
            }
            (_, Some(means)) => send_clause(lang, &to, "", Some(means), false),
            (Label::None, _) if goes_back => self.say("answers", "作出响应", &[]),
            (Label::Name(label), _) => {
                self.say("sends {} to {}", "向 {1} 发送 {0}", &[&label, &to])
            }
            (Label::Words(label), _) => self.say("tells {} “{}”", "告诉 {}“{}”", &[&to, &label]),
            (Label::None, _) => self.say("sends {} a message", "向 {} 发送消息", &[&to]),
        };
        vec![clause]
    }
}
