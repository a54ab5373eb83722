//! The beginning of a caption: the message, timer, customer or fault that made the step happen.

use faultline_arenas::card::Machine;
use faultline_arenas::commit::event::COMMITS;
use faultline_arenas::lock::event::{ASKS, SUBMITS};
use faultline_arenas::simulation::Arrival;
use faultline_arenas::wording::{Subject, Worded};
use faultline_kernel::text::labelled;
use faultline_kernel::{Action, Fate};

use super::CaptionedStep;
use super::messages::Label;
use crate::words::narrate::fragments::{name, subject};
use crate::words::narrate::labels::{phrase, send_clause};
use crate::words::narrate::steps::{cause_clause, event_clauses};

/// The clause for a step's cause. The variant decides how the node's actions are joined to it.
pub(super) enum Cause {
    /// A clause whose subject is the node that acts.
    Own(String),
    /// A clause with another subject.
    Other(String),
    /// A clause about the node's own timer. The node's actions follow with the subject “it”.
    Moment(String),
    /// A clause that already includes the node's actions.
    Whole(String),
    /// No clause, because the node's actions imply the cause.
    Implied,
}

impl CaptionedStep<'_> {
    pub(super) fn cause(&self, news: &str, is_news: bool) -> Cause {
        let CaptionedStep { lang, names, record, .. } = *self;
        if let Some(arrived) = &record.arrived {
            return match (record.step.action, arrived.fate) {
                (Action::Deliver(_), Fate::Handled) => self.arrival(arrived, news, is_news),
                _ => Cause::Whole(self.loss(arrived)),
            };
        }
        let clause = cause_clause(lang, names, record);
        let is_submit = record.events.iter().any(|event| *event.verb == SUBMITS);
        let is_phone = |node| self.machine(node) == Machine::Phone;
        match (&record.fired, &record.submitted) {
            (_, Some(what)) if self.passed_on().is_some() => Cause::Other(self.say(
                "A customer submits {}",
                "用户发起{}",
                &[&phrase(lang, what)],
            )),
            (_, Some(_)) if is_submit && record.node.is_some_and(is_phone) => Cause::Implied,
            (_, Some(_)) if is_submit => Cause::Whole(clause),
            (Some(timer), _) => match timer.subject {
                Subject::Node => Cause::Own(clause),
                Subject::NodesOwn => Cause::Moment(clause),
                Subject::Thing if !record.events.is_empty() => Cause::Implied,
                Subject::Thing | Subject::Other => Cause::Other(clause),
            },
            _ if record.command.is_some() => {
                Cause::Own(self.say("{} gets a request", "{}收到一个请求", &[&self.who]))
            }
            _ => Cause::Own(clause),
        }
    }

    /// Tells where a gateway sends a customer's new request, as a clause without its subject.
    pub(super) fn passed_on(&self) -> Option<String> {
        self.record.submitted.as_ref()?;
        let asks = self.record.events.iter().find(|event| *event.verb == ASKS)?;
        let to = self.names.get(usize::try_from(asks.number("node")?).ok()?)?;
        Some(self.say("passes it on to {}", "转发给 {}", &[to]))
    }

    fn arrival(&self, arrived: &Arrival, news: &str, is_news: bool) -> Cause {
        let CaptionedStep { lang, names, record, .. } = *self;
        let (from, to) = (&name(names, arrived.at.from), &name(names, arrived.at.to));
        let label = self.label(arrived.at.from, &arrived.short, &arrived.text);
        if self.machine(arrived.at.to) == Machine::Database
            && matches!(&label, Label::Name(name) if name == "COMMIT")
            && let Some(clause) = self.commit(from)
        {
            return Cause::Whole(clause);
        }
        let is_request = self.serves(arrived.at.to) && !self.serves(arrived.at.from)
            || matches!(self.machine(arrived.at.from), Machine::Shop | Machine::Phone);
        let mut flights = self.before.world().network().flights();
        let flight = flights.find(|(at, _)| *at == arrived.at);
        let means = flight.and_then(|(_, flight)| flight.message.words().means).map(|means| {
            self.done(&subject(lang, from), &[send_clause(lang, to, "", Some(&means), false)])
        });
        let names_sender = news.contains(from.as_str());
        let counts_rows = record.events.iter().any(|event| event.number("rows").is_some());
        Cause::Own(match (label, means) {
            (_, Some(means)) if !is_news => return Cause::Other(means),
            (Label::Name(label), _) if names_sender => {
                self.say("{} gets {}", "{} 收到 {}", &[to, &label])
            }
            (Label::Name(label), _) => {
                self.say("{} gets {} from {}", "{0} 收到 {2} 的 {1}", &[to, &label, from])
            }
            _ if is_request && names_sender || counts_rows => return Cause::Implied,
            _ if is_request => {
                self.say("{} gets a request from {}", "{} 收到 {} 的请求", &[to, from])
            }
            (Label::Words(label), _) if !label.contains(['?', '？', '+']) => {
                self.say("{} hears “{}” from {}", "{0} 收到 {2} 的“{1}”", &[to, &label, from])
            }
            (_, Some(means)) if !self.serves(arrived.at.from) => return Cause::Other(means),
            _ => self.say("{} hears from {}", "{} 收到 {} 的消息", &[to, from]),
        })
    }

    /// Describes a successful `COMMIT` with its sender as the subject: `shop-a commits: order 42 is now paid`.
    fn commit(&self, from: &str) -> Option<String> {
        let commits = self.say("{} commits", "{} 提交事务", &[from]);
        let events = &self.record.events;
        if matches!(&events[..], [only] if *only.verb == COMMITS) {
            return Some(commits);
        }
        let states = event_clauses(self.lang, self.names, self.record, &self.who);
        let are_states = states.first().is_some_and(|first| !first.starts_with(&self.who));
        are_states.then(|| labelled(self.lang, &commits, &super::joined(self.lang, &states)))
    }

    fn loss(&self, arrived: &Arrival) -> String {
        let [from, to] = [arrived.at.from, arrived.at.to].map(|node| name(self.names, node));
        let message = match self.label(arrived.at.from, &arrived.short, &arrived.text) {
            Label::Name(name) => self.say("{}", " {} ", &[&name]),
            Label::Words(words) => {
                self.say("the message “{}”", "“{}”", &[words.trim_start_matches("+ ")])
            }
            Label::None => self.say("a message", "消息", &[]),
        };
        let (en, zh) = match arrived.fate {
            Fate::NobodyThere => {
                ("{2} is down, so {0} from {1} is lost", "{2} 已宕机，{1} 发来的{0}丢失了")
            }
            Fate::AtACut => (
                "The link is cut, so {} from {} to {} is lost",
                "网络中断，{1} 发往 {2} 的{0}丢失了",
            ),
            _ => ("{} from {} to {} is lost", "{1} 发往 {2} 的{0}丢失了"),
        };
        self.say(en, zh, &[&message, &from, &to])
    }
}
