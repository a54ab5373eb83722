//! Plain words for a run's messages, faults and steps. A clause has no full stop, so that it can be joined to another.

use faultline_arenas::card::Machine;
use faultline_arenas::ledger::Account;
use faultline_arenas::simulation::Event;
use faultline_arenas::wording::Phrase;
use faultline_engine::RunFault;
use faultline_engine::words::text::fill;
use faultline_engine::words::{narrate, say};
use faultline_kernel::{Action, NodeId, Span};

use super::facts::RunFacts;
use crate::faults::ShownFault;
use crate::key_moments::{KeyKind, KeyMoment};

impl RunFacts<'_> {
    pub(super) fn say(&self, en: &'static str, zh: &'static str, values: &[&str]) -> String {
        say(self.lang, en, zh, values)
    }

    /// Makes a sentence of a clause, with the run's own names.
    pub(super) fn as_sentence(&self, clause: &str) -> String {
        let text = self.say("{}.", "{}。", &[clause.trim_end_matches(['.', '。'])]);
        let text = self.run.renamed(text);
        text.split_inclusive(". ").map(|sentence| narrate::capitalised(sentence.into())).collect()
    }

    pub(super) fn name(&self, node: NodeId) -> &str {
        &self.names[node.index()]
    }

    pub(super) fn list(&self, nodes: &[NodeId]) -> String {
        let names: Vec<String> = nodes.iter().map(|node| self.name(*node).to_owned()).collect();
        narrate::list(self.lang, &names)
    }

    fn quoted(&self, label: &Phrase) -> String {
        format!("“{}”", narrate::phrase(self.lang, label).replace(['“', '”'], ""))
    }

    /// Quotes a message by the label of its arrow.
    pub(super) fn label(&self, message: usize) -> String {
        self.content(message).map(|sent| self.quoted(&sent.short)).unwrap_or_default()
    }

    /// Fills a template with a message's label, sender and receiver, and then with `more`.
    pub(super) fn about(
        &self,
        message: usize,
        en: &'static str,
        zh: &'static str,
        more: &[&str],
    ) -> String {
        let (line, label) = (self.line(message), self.label(message));
        self.say(en, zh, &[&[&label, self.name(line.from), self.name(line.to)], more].concat())
    }

    /// Formats the time between two steps. Times of a second or more are rounded to tenths.
    pub(super) fn time_between(&self, first: usize, last: usize) -> String {
        let exact = self.index.time(last).minus(self.index.time(first));
        let rounded = Span::ms((exact.as_ms() + 50) / 100 * 100);
        narrate::span(self.lang, if exact < Span::s(1) { exact } else { rounded })
    }

    /// Returns the clause for a fault or a repair, with its victim and its length.
    pub(super) fn fault(&self, fault: &ShownFault) -> String {
        if let Some(message) = fault.message(self.run) {
            let (en, zh, by) = match fault.action {
                // The user may have delivered the message before its delay was over.
                Action::Delay(_, by) if self.takes(message).is_none_or(|time| time >= by) => {
                    ("{} from {} to {} is delayed by {}", "{1} 发给 {2} 的{0}延迟了 {3}", by)
                }
                Action::Delay(..) => {
                    ("{} from {} to {} is held up", "{1} 发给 {2} 的{0}被延迟", Span::ZERO)
                }
                Action::Drop(_) => {
                    ("{} from {} to {} is lost", "{1} 发给 {2} 的{0}丢失", Span::ZERO)
                }
                _ => (
                    "{} from {} to {} is duplicated",
                    "{1} 发给 {2} 的{0}被网络复制了一份",
                    Span::ZERO,
                ),
            };
            return self.about(message, en, zh, &[&narrate::span(self.lang, by)]);
        }
        let clause = self.fault_without_length(fault);
        let end = if fault.lasts() { self.end_of(fault) } else { None };
        let Some(end) = end else {
            let is_for_good =
                matches!(fault.action, Action::Crash { .. }) && self.never_ends(fault);
            return if is_for_good {
                self.say("{} for good", "{}，不再重启", &[&clause])
            } else {
                clause
            };
        };
        let values = [clause.as_str(), &self.time_between(fault.step, end)];
        match fault.action {
            Action::Crash { .. } if self.index.time(end) == self.index.time(fault.step) => {
                self.say("{}, and restarts at once", "{}，随即重启", &values)
            }
            Action::Crash { .. } => self.say("{}, and restarts {} later", "{}，{}后重启", &values),
            _ => self.say("{} for {}", "{}，持续 {}", &values),
        }
    }

    /// Tells whether a fault has no end, not even beyond the last step that was played.
    fn never_ends(&self, fault: &ShownFault) -> bool {
        let is_it = |made: &RunFault| [made.step, made.strikes].contains(&fault.step);
        RunFault::all(self.run).iter().any(|made| is_it(made) && made.lasts.is_none())
    }

    /// Returns the time that a message was under way.
    fn takes(&self, message: usize) -> Option<Span> {
        let (ended, _) = self.line(message).ended?;
        Some(self.index.time(ended as usize).minus(self.index.time(self.sent(message))))
    }

    fn fault_without_length(&self, fault: &ShownFault) -> String {
        if let Action::Cut(from, to) = fault.action
            && fault.links.len() > 2
            && fault.partition(self.run).is_some()
            && let Some(alone) = [from, to]
                .into_iter()
                .find(|node| fault.links.iter().all(|(from, to)| from == node || to == node))
        {
            return self.say("{} is cut off", "{} 被网络隔离", &[self.name(alone)]);
        }
        if let (Action::Cut(..), [(one, other), back]) = (fault.action, &fault.links[..])
            && *back == (*other, *one)
        {
            return self.say(
                "{} cannot reach each other",
                "{} 互相连不上",
                &[&self.list(&[*other, *one])],
            );
        }
        if let Action::Cut(sender, _) = fault.action
            && fault.links.iter().all(|(from, _)| *from == sender)
        {
            let peers: Vec<_> = fault.links.iter().rev().map(|(_, to)| *to).collect();
            return self.say(
                "{} cannot reach {}",
                "{} 连不上 {}",
                &[self.name(sender), &self.list(&peers)],
            );
        }
        if let Action::Cut(one, other) = fault.action
            && let Some(hub) = [other, one]
                .into_iter()
                .find(|node| fault.links.iter().all(|(from, to)| from == node || to == node))
        {
            let senders = fault.links.iter().rev().filter(|(_, to)| *to == hub);
            let senders: Vec<_> = senders.map(|(from, _)| *from).collect();
            return self.say(
                "{} cannot reach {}",
                "{} 连不上 {}",
                &[&self.list(&senders), self.name(hub)],
            );
        }
        let moment = KeyMoment::at(self.run, fault.step);
        let sentence = moment.and_then(|moment| Some(moment.fault(self.run, self.lang)?.1));
        sentence.unwrap_or_default().trim_end_matches(['.', '。']).to_owned()
    }

    /// Returns the clause for what happens in a step: its event, or else its message or its timer.
    pub(super) fn happening(&self, step: usize) -> Option<String> {
        let last_event = || Some(self.index.events_between(step, step).last()?.1.clone());
        let key_event = match KeyMoment::at(self.run, step) {
            Some(moment) if matches!(moment.kind, KeyKind::Holder | KeyKind::Leader) => {
                return Some(moment.sentence(self.run, self.lang));
            }
            moment => moment.and_then(|moment| moment.event),
        };
        if let Some(event) = key_event.or_else(last_event) {
            return Some(self.deed(step, &event));
        }
        if let Some(message) = self.arrival(step) {
            return Some(self.fate(message));
        }
        let (timer, node) = (self.run.record(step)?.fired.clone()?, self.index.node(step)?);
        let who = narrate::subject(self.lang, self.name(node));
        let clause = timer.fired.say(self.lang).replace("{}", "{0}").replace("{it}", "{1}");
        Some(fill(&clause, &[&timer.of, &who]))
    }

    /// Describes an event. For a bank, adds the worker that sent the request; for a database, adds the new balance.
    fn deed(&self, step: usize, event: &Event) -> String {
        let deed = narrate::event_sentence(self.lang, &self.names, event);
        let deed = deed.trim_end_matches(['.', '。']);
        let is_worker = |node: &NodeId| self.machines[node.index()] == Machine::Worker;
        let has_rivals = self.machines.iter().filter(|kind| **kind == Machine::Worker).count() > 1;
        let client = self.index.arrival(step).map(|line| line.from).filter(is_worker);
        match (self.machines[event.node.index()], client) {
            (Machine::Bank, Some(client)) if has_rivals && !deed.contains(self.name(client)) => {
                self.say("Asked by {}, {}", "应 {} 的请求，{}", &[self.name(client), deed])
            }
            (Machine::Database, _) if narrate::has_balances(self.run) => {
                let [old, new] =
                    [step - 1, step].map(|step| self.run.branch().world(step).books().accounts);
                let changed = new
                    .iter()
                    .find(|account| !old.contains(account) && account.owner != Account::CLEARING);
                let Some(account) = changed else { return deed.to_owned() };
                let owner =
                    narrate::account_name(self.lang, self.run.setup().entry.arena, account.owner);
                self.say(
                    "{}: {} now has {}",
                    "{}：{} 的余额变为 {}",
                    &[deed, &owner, &account.balance.to_string()],
                )
            }
            _ => deed.to_owned(),
        }
    }

    /// Returns the clause for the arrival or the loss of a message.
    pub(super) fn fate(&self, message: usize) -> String {
        match self.handled(message) {
            Some(_) => self.about(message, "{2} gets {0} from {1}", "{2} 收到 {1} 的{0}", &[]),
            None => {
                self.about(message, "{} from {} does not reach {}", "{1} 的{0}没有送达 {2}", &[])
            }
        }
    }
}
