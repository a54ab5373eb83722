//! All that one machine has seen: its inputs, and what it sent in answer. Nothing here tells of another machine's fate.

use faultline_arenas::simulation::StepRecord;
use faultline_kernel::text::fill;
use faultline_kernel::{Action, Fate, NodeId, Rate, Span};

use super::fragments::{list, sentence, span};
use super::labels::phrase;
use super::names::spoken_names;
use crate::Timeline;
use crate::words::{Lang, Text, say};

/// The number of inputs that are told. Each needs its record, which may take a replay.
const MOST_INPUTS: usize = 200;
/// The shortest wait that is worth a sentence, before a timer and before any other input.
const BEFORE_TIMER: Span = Span::ms(50);
const BEFORE_INPUT: Span = Span::s(1);

/// An input of a machine, or several that repeat each other.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sighting {
    /// A sentence, with the names of messages between backticks.
    pub text: String,
    /// The wait before it by the machine's own clock, and the longest before any of its repeats. A short wait is `None`.
    waits: Option<(Span, Span)>,
    pub times: usize,
    /// The last step that it stands for.
    pub step: usize,
    /// Whether the machine has crashed since.
    pub is_forgotten: bool,
}

impl Sighting {
    /// Returns the sentence about the wait before it, if that is of note.
    pub fn silence(&self, lang: Lang) -> Option<String> {
        let (first, longest) = self.waits?;
        let text = match longest > first + BEFORE_INPUT {
            true => Text::new("Nothing for {}, later for up to {}.", "{}没有动静，后来最长 {}。"),
            false => Text::new("Nothing for {}.", "{}没有动静。"),
        };
        Some(fill(text.say(lang), &[span(lang, first), span(lang, longest)]))
    }
}

/// Tells whether `node` notices a step: it gets an input, crashes or restarts. It notices no pause and no loss.
pub fn is_seen_by(run: &Timeline, node: NodeId, step: usize) -> bool {
    run.index().node(step) == Some(node)
        && match run.branch().log()[step - 1].step.action {
            Action::Deliver(_) => run
                .index()
                .arrival(step)
                .is_some_and(|line| matches!(line.ended, Some((_, Fate::Handled)))),
            Action::Fire { .. } | Action::Command(_) => true,
            Action::Crash { .. } | Action::Restart(_) => true,
            _ => false,
        }
}

/// Lists what `node` has seen up to the run's playhead. Also returns the number of earlier inputs that are left out.
pub fn sightings(lang: Lang, run: &Timeline, node: NodeId) -> (usize, Vec<Sighting>) {
    let (inputs, names) = (waits(run, node), spoken_names(lang, run.world()));
    let left_out = inputs.len().saturating_sub(MOST_INPUTS);
    let mut seen: Vec<Sighting> = Vec::new();
    // A repeat is folded only into the sightings from this one on, since the last change.
    let mut last_change = 0;
    for &(step, wait) in &inputs[left_out..] {
        let Some(record) = run.record(step) else { continue };
        let new = |text, waits| Sighting { text, waits, times: 1, step, is_forgotten: false };
        let is_crash = matches!(record.step.action, Action::Crash { .. });
        if !is_crash {
            let text = run.renamed(input_sentence(lang, run, &names, &record));
            let is_routine = record.changes.is_empty() || run.index().repeats(step) > 0;
            match seen[last_change..].iter_mut().find(|old| is_routine && old.text == text) {
                Some(old) => {
                    (old.times, old.step) = (old.times + 1, step);
                    old.waits = old.waits.map(|(first, longest)| (first, longest.max(wait)));
                }
                None => {
                    last_change = if is_routine { last_change } else { seen.len() };
                    let is_noticed = match record.step.action {
                        Action::Restart(_) => false,
                        Action::Fire { .. } => wait >= BEFORE_TIMER,
                        _ => wait >= BEFORE_INPUT,
                    };
                    seen.push(new(text, is_noticed.then_some((wait, wait))));
                }
            }
        }
        if is_crash || record.crashed_mid_step().is_some() {
            seen.iter_mut().for_each(|old| old.is_forgotten = true);
            let text = Text::new(
                "Crashed, and forgot all this. Only its disk is left.",
                "崩溃了，以上内容全部丢失，只剩下磁盘。",
            );
            seen.push(new(text.say(lang).into(), None));
            last_change = seen.len();
        }
    }
    (left_out, seen)
}

/// Lists the steps that `node` has seen, each with the time on its clock since the one before.
fn waits(run: &Timeline, node: NodeId) -> Vec<(usize, Span)> {
    let (mut inputs, mut waited_us, mut rate) = (Vec::new(), 0, Rate::TRUE);
    for (step, entry) in (1..=run.position()).zip(run.branch().log()) {
        let passed = run.index().time(step).minus(run.index().time(step - 1));
        waited_us += passed.as_us() * u64::from(rate.as_permille()) / 1_000;
        match entry.step.action {
            Action::Skew(skewed, new) if skewed == node => rate = new,
            _ if is_seen_by(run, node, step) => {
                inputs.push((step, Span::us(std::mem::take(&mut waited_us))))
            }
            _ => {}
        }
    }
    inputs
}

fn input_sentence(lang: Lang, run: &Timeline, names: &[String], record: &StepRecord) -> String {
    let marked = |short| format!("`{}`", run.renamed(phrase(lang, short)));
    let asker = record.arrived.as_ref().map(|arrived| arrived.at.from);
    let input = match (&record.arrived, &record.fired, &record.command) {
        (Some(arrived), ..) => {
            let from = &names[arrived.at.from.index()];
            say(lang, "Got {} from {}", "收到 {1} 发来的 {0}", &[&marked(&arrived.short), from])
        }
        (_, Some(timer), _) => {
            let title = fill(timer.title.say(lang), &[&timer.of]);
            say(lang, "Its timer fired ({})", "定时器到期（{}）", &[&title])
        }
        (.., Some(command)) => {
            let what = record.submitted.as_ref().map_or_else(|| format!("`{command}`"), marked);
            say(lang, "Got the request {}", "收到请求 {}", &[&what])
        }
        _ => say(lang, "Started again from its disk", "从磁盘恢复，重新启动", &[]),
    };
    let sends = record.sent.chunk_by(|one, other| one.short == other.short).map(|same| {
        let message = marked(&same[0].short);
        if same.iter().all(|sent| Some(sent.at.to) == asker) {
            return say(lang, "answered {}", "回复 {}", &[&message]);
        }
        let receivers = Vec::from_iter(same.iter().map(|sent| names[sent.at.to.index()].clone()));
        say(lang, "sent {} to {}", "向 {1} 发送 {0}", &[&message, &list(lang, &receivers)])
    });
    let clauses = Vec::from_iter([input].into_iter().chain(sends));
    let text = match clauses.as_slice() {
        [timer, sends @ ..] if record.fired.is_some() && !sends.is_empty() => {
            let sends = sends.join(Text::new(", and ", "，").say(lang));
            say(lang, "{}, and it {}", "{}，{}", &[timer, &sends])
        }
        all => all.join(Text::new(", and ", "，").say(lang)),
    };
    if text.trim_end_matches('`').ends_with(['?', '？']) { text } else { sentence(lang, &text) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Script;

    const BANK_NORTH: NodeId = NodeId(2);

    fn seen_in(lines: &str) -> Vec<Sighting> {
        let text = format!("run commit/two-phase\nat 0s submit transfer 7\n{lines}");
        sightings(Lang::En, &Script::parse(&text).unwrap().play().timeline, BANK_NORTH).1
    }

    #[test]
    fn a_bank_sees_silence_where_its_commit_was_lost() {
        let seen = seen_in("when transfers commits drop transfers -> bank-north\nplay 20s");
        assert_eq!(seen[0].text, "Got `PREPARE` from the coordinator, and answered `YES`.");
        assert!(seen[1].silence(Lang::En).unwrap().starts_with("Nothing for "), "{seen:?}");
        assert!(seen.iter().all(|one| !one.text.contains("lost")), "{seen:?}");
    }

    #[test]
    fn a_question_that_is_asked_again_and_again_is_listed_once() {
        let seen = seen_in("when bank-south promises crash transfers\nplay 60s");
        assert!(seen.len() <= 5 && seen.iter().any(|one| one.times > 3), "{seen:?}");
        assert_eq!(seen[1].silence(Lang::En).unwrap(), "Nothing for 5 s, later for up to 20 s.");
    }

    #[test]
    fn a_crash_makes_it_forget_what_came_before() {
        let seen = seen_in("when bank-south promises crash bank-north for 1s\nplay 2s");
        assert!(seen[0].is_forgotten && seen[1].text.starts_with("Crashed"), "{seen:?}");
        assert!(seen[2].text.starts_with("Started again") && seen[2].waits.is_none());
    }
}
