//! A run as a Mermaid sequence diagram.
//!
//! Mermaid's arrows are horizontal, so each is drawn at the step where its message arrives or is lost. The arrow of a
//! delayed message has a remark.

#[cfg(test)]
mod tests;
mod text;

use faultline_arenas::ledger::Law;
use faultline_arenas::simulation::{Arrival, Health, StepRecord};
use faultline_arenas::wording::next_statement;
use faultline_kernel::text::fill;
use faultline_kernel::{Action, Fate, InFlight, NodeId, Span};

use super::faults::fault_clause;
use super::steps::{acting, cause_clause, crash_clause};
use super::{event_sentence, news_of_run, protocol_title, span};
use crate::Timeline;
use crate::words::{Lang, Text};
use text::{one_line, wrapped};

const MOST_STEPS: usize = 200;
/// The size limits for the steps and for the messages still under way. Mermaid accepts at most 50,000 characters.
const STEP_BYTES: usize = 36_000;
const FLIGHT_BYTES: usize = 4_000;
/// The shortest wait before a step that gets a note.
const LONG_WAIT: Span = Span::s(1);

/// The background of a fault. The colours are translucent, so that they suit both light and dark pages.
const AMBER: &str = "rgba(230, 159, 0, 0.4)";
const RED: &str = "rgba(213, 40, 0, 0.3)";

const BROKEN: Text = Text::new("Law broken: {}", "违反不变量：{}");
const LATER: Text = Text::new("{} later", "{}后");
const SENT_EARLIER: Text = Text::new("(sent {} earlier)", "（{}前发出）");
const COPY: Text = Text::new("(duplicate)", "（重复的消息）");
const UNDER_WAY: Text = Text::new("(still under way)", "（仍在途中）");
const LEFT_OUT: Text = Text::new("… steps left out: {} …", "……此处省略 {} 步……");
const MORE_UNDER_WAY: Text = Text::new("More messages under way: {}", "另有 {} 条消息在途中");

/// Renders the run up to its current step as a Mermaid diagram. Uses the protocol's title if `title` is empty.
pub fn mermaid(lang: Lang, run: &Timeline, title: &str) -> String {
    let names = super::spoken_names(lang, run.world());
    let sequence = Sequence { lang, run, names, broken: run.broken() };
    let entry = run.setup().entry;
    let title = if title.is_empty() { protocol_title(lang, entry.arena, entry.id) } else { title };
    let mut text = format!("sequenceDiagram\n    title {}\n", one_line(title));
    for (node, name) in super::shown_names(lang, run.world()).iter().enumerate() {
        text += &format!("    participant n{node} as {}\n", one_line(name));
    }
    for steps in sequence.steps().chunk_by(|one, next| one.is_none() && next.is_none()) {
        match &steps[0] {
            Some(lines) => text += lines,
            None => text += &sequence.remark(LEFT_OUT, &steps.len().to_string()),
        }
    }
    let laws = sequence.broken.iter().map(|(law, _)| *law);
    let (headline, _) = news_of_run(lang, run, laws);
    text + &sequence.flights() + &sequence.note(None, &headline)
}

/// The priority of a step when a long run must be shortened, highest first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    Breach,
    Fault,
    News,
    Repeat,
}

struct Sequence<'r> {
    lang: Lang,
    run: &'r Timeline,
    names: Vec<String>,
    broken: Vec<(Law, u32)>,
}

impl Sequence<'_> {
    /// Returns the lines of each step, or `None` where it is left out.
    fn steps(&self) -> Vec<Option<String>> {
        let count = self.run.position();
        let mut ranked: Vec<_> = (1..=count).map(|step| (self.rank(step), step)).collect();
        ranked.retain(|(rank, _)| count <= MOST_STEPS || *rank != Rank::Repeat);
        ranked.sort_unstable();
        let (mut steps, mut bytes) = (vec![None; count], 0);
        // Reserve room for one “steps left out” note for each step.
        let gap = self.remark(LEFT_OUT, &count.to_string()).len();
        for (_, step) in ranked.into_iter().take(MOST_STEPS) {
            let Some(record) = self.run.record(step) else { continue };
            let lines = self.step(step, &record);
            bytes += lines.len() + gap;
            if bytes > STEP_BYTES {
                break;
            }
            steps[step - 1] = Some(lines);
        }
        steps
    }

    fn rank(&self, step: usize) -> Rank {
        if self.broken_in(step).next().is_some() {
            return Rank::Breach;
        }
        match self.run.branch().log()[step - 1].step.action {
            Action::Elapse | Action::Deliver(_) | Action::Fire { .. } | Action::Command(_) => {
                if self.run.index().makes_news(step) {
                    Rank::News
                } else {
                    Rank::Repeat
                }
            }
            _ => Rank::Fault,
        }
    }

    fn broken_in(&self, step: usize) -> impl Iterator<Item = Law> {
        self.broken.iter().filter(move |(_, at)| *at as usize == step).map(|(law, _)| *law)
    }

    fn step(&self, step: usize, record: &StepRecord) -> String {
        let (lang, names) = (self.lang, &self.names);
        let mut lines = String::new();
        let only_waits = record.step.action == Action::Elapse;
        if record.step.wait >= LONG_WAIT || only_waits {
            lines += &self.remark(LATER, &span(lang, record.step.wait));
        }
        lines += &match (&record.arrived, fault_clause(lang, names, record)) {
            _ if only_waits || record.fired == Some(next_statement()) => String::new(),
            (Some(arrived), _) => self.arrival(step, arrived),
            (None, Some(fault)) => shaded(AMBER, &self.note(record.node, &fault)),
            (None, None) => self.note(record.node, &cause_clause(lang, names, record)),
        };
        // The result of a line of SQL is on its arrow already.
        let is_sql = self.run.world().interleaves();
        for event in record.events.iter().filter(|event| !is_sql || event.number("line").is_none())
        {
            let sentence = event_sentence(lang, names, event);
            lines += &self.note(Some(event.node), sentence.trim_end_matches(['.', '。']));
        }
        if let Some(crash) = crash_clause(lang, names, record) {
            let crash = format!("{} {crash}", acting(names, record));
            lines += &shaded(AMBER, &self.note(record.node, &crash));
        }
        for law in self.broken_in(step) {
            lines += &shaded(RED, &self.remark(BROKEN, law.title.say(lang)));
        }
        lines
    }

    fn arrival(&self, step: usize, Arrival { at, text, fate, .. }: &Arrival) -> String {
        let lost = match fate {
            Fate::Handled => return arrow(*at, "->>", text, self.lateness(step).as_deref()),
            Fate::Dropped => Text::new("(lost)", "（丢失）"),
            Fate::NobodyThere => Text::new("(lost: receiver crashed)", "（丢失：对方已崩溃）"),
            Fate::AtACut => Text::new("(lost: link cut)", "（丢失：链路已断）"),
        };
        shaded(AMBER, &arrow(*at, "--x", text, Some(lost.say(self.lang))))
    }

    /// Remarks on a step's message if it is a copy, was held up, or comes from a node that has stopped since.
    fn lateness(&self, step: usize) -> Option<String> {
        let index = self.run.index();
        let line = index.arrival(step)?;
        let Some(nth) = line.nth_send else { return Some(COPY.say(self.lang).into()) };
        let sent = line.sent as usize;
        let usual = self.run.record(sent)?.sent.get(usize::from(nth))?.latency;
        let took = index.time(step).minus(index.time(sent));
        let has_stopped = index.health_changes().iter().any(|(at, healths)| {
            (sent..step).contains(&(*at as usize)) && healths[line.from.index()] != Health::Up
        });
        (took > usual + usual || took >= LONG_WAIT || has_stopped)
            .then(|| fill(SENT_EARLIER.say(self.lang), &[span(self.lang, took)]))
    }

    fn flights(&self) -> String {
        let (mut lines, flights) = (String::new(), self.run.world().flights());
        for (drawn, flight) in flights.iter().enumerate() {
            if lines.len() > FLIGHT_BYTES {
                return lines + &self.remark(MORE_UNDER_WAY, &(flights.len() - drawn).to_string());
            }
            lines += &arrow(flight.at, "--)", &flight.text, Some(UNDER_WAY.say(self.lang)));
        }
        lines
    }

    fn remark(&self, text: Text, value: &str) -> String {
        self.note(None, &fill(text.say(self.lang), &[value]))
    }

    /// Writes a note over one node, or over all.
    fn note(&self, node: Option<NodeId>, text: &str) -> String {
        let text = &self.run.renamed(text);
        match node {
            Some(node) => format!("    Note over n{}: {}\n", node.0, wrapped(text, 32)),
            None => format!("    Note over n0,n{}: {}\n", self.names.len() - 1, wrapped(text, 60)),
        }
    }
}

fn arrow(at: InFlight, shape: &str, text: &str, remark: Option<&str>) -> String {
    let remark = remark.map(|remark| format!("<br/>{remark}")).unwrap_or_default();
    format!("    n{}{shape}n{}: {}{remark}\n", at.from.0, at.to.0, wrapped(text, 44))
}

fn shaded(colour: &str, line: &str) -> String {
    format!("    rect {colour}\n    {line}    end\n")
}
