//! No lesson gives a time or an amount that its run does not show.

use std::collections::BTreeSet;

use faultline_arenas::ledger::Cents;
use faultline_engine::{By, Instruction, Timeline};
use faultline_kernel::{Action, Jump, Span, TimerChange};
use faultline_tiers::sweep;

use crate::rehearsal::Rehearsal;
use crate::*;

/// The numbers that a text may use: `10 s`, `8 ms`, `100.00`.
#[derive(Default)]
struct RunNumbers {
    spans: BTreeSet<u64>,
    amounts: BTreeSet<String>,
}

impl RunNumbers {
    /// Collects the numbers that a text at step `here` may use.
    /// A time must be visible on the page: a configured time, a moment marked on the diagram, the length of a timer or
    /// a bar, the gap between two consecutive `turns`, or the distance from `here` to a turn or a configured time.
    fn of(rehearsal: &mut Rehearsal, here: usize) -> RunNumbers {
        let mut shown = RunNumbers::default();
        for step in 0..=rehearsal.timeline().len() {
            let books = rehearsal.books(step);
            let balances = books.accounts.iter().map(|account| account.balance);
            let paid = books.payments.iter().map(|payment| payment.amount);
            let amounts = balances.chain(paid).chain([books.opening, books.drift()]);
            shown.amounts.extend(amounts.map(|amount| Cents(amount.0.abs()).to_string()));
        }
        let run = rehearsal.timeline();
        let time = |step: usize| run.index().time(step).as_us();
        let (set, turns) = (configured(run), turns(run));
        let marked = (1..=run.len()).filter(|step| is_marked(run, *step)).map(time);
        let from_here = set.iter().chain(&turns).map(|turn| time(here).abs_diff(*turn));
        let apart = turns.iter().zip(turns.iter().skip(1)).map(|(one, next)| next - one);
        let timers =
            (1..=run.len()).filter_map(|step| run.record(step)).flat_map(|it| it.timers.clone());
        let timers = timers.filter_map(|(_, change)| match change {
            TimerChange::Set(span) => Some(span.as_us()),
            TimerChange::Cancelled => None,
        });
        shown.spans.extend(marked.chain(from_here).chain(apart).chain(bars(run)).chain(timers));
        shown.spans.extend(set);
        shown
    }

    /// Tells whether one of `spans`, in units of `unit` microseconds, rounds to `number` at that number's precision.
    fn has_span(&self, number: &str, unit: u64) -> bool {
        let decimals = number.split_once('.').map_or(0, |(_, decimals)| decimals.len());
        let written = |us: &u64| format!("{:.decimals$}", *us as f64 / unit as f64);
        self.spans.iter().any(|us| written(us) == number)
    }
}

/// Collects the times in the settings and in the script's faults.
fn configured(run: &Timeline) -> BTreeSet<u64> {
    let settings = run.setup().settings.iter();
    let settings = settings.filter_map(|it| it.value.to_string().parse::<Span>().ok());
    let faults = run.rules().iter().flat_map(|rule| {
        let by = match rule.instruction {
            Instruction::Do(Action::Jump(_, Jump::Forward(by) | Jump::Back(by))) => Some(by),
            _ => None,
        };
        [rule.lasts, by].into_iter().flatten()
    });
    settings.chain(faults).map(Span::as_us).collect()
}

/// Collects the times at which a fault or a bar begins or ends.
fn turns(run: &Timeline) -> BTreeSet<u64> {
    let is_fault = |step: &usize| matches!(run.branch().log()[step - 1].by, By::Rule(_));
    let bars = run.index().claim_changes().iter().map(|(step, _)| *step as usize);
    let steps = (1..=run.len()).filter(is_fault).chain(bars);
    steps.map(|step| run.index().time(step).as_us()).collect()
}

/// Tells whether a step emits an event, fires a timer, or begins or ends a fault.
fn is_marked(run: &Timeline, step: usize) -> bool {
    let entry = &run.branch().log()[step - 1];
    let happens = !run.index().events_between(step, step).is_empty();
    happens || matches!(entry.by, By::Rule(_)) || matches!(entry.step.action, Action::Fire { .. })
}

/// Lists the length of each bar on the timeline, in microseconds.
fn bars(run: &Timeline) -> Vec<u64> {
    let (mut open, mut lengths) = (Vec::new(), Vec::new());
    for (step, claims) in run.index().claim_changes() {
        let now = run.index().time(*step as usize).as_us();
        let (stay, end): (Vec<_>, Vec<_>) =
            open.into_iter().partition(|(it, _)| claims.contains(it));
        lengths.extend(end.into_iter().map(|(_, since)| now - since));
        open = stay;
        let new = claims.iter().filter(|it| open.iter().all(|(known, _)| known != *it));
        let new: Vec<_> = new.map(|it| (*it, now)).collect();
        open.extend(new);
    }
    lengths
}

/// Lists the times and amounts in `text` that the run does not show.
fn unfounded(text: &str, shown: &RunNumbers) -> Vec<String> {
    let words: Vec<&str> = text.split_whitespace().collect();
    let unfounded_number = |(word, next): (&&str, &str)| {
        let number = word.trim_matches(|c: char| !c.is_ascii_digit());
        number.parse::<f64>().ok()?;
        let next = next.trim_end_matches(|c: char| c.is_ascii_punctuation());
        let unit = match next {
            "s" => Some(1_000_000),
            "ms" => Some(1_000),
            "minutes" => Some(60_000_000),
            _ if next.starts_with('秒') => Some(1_000_000),
            _ if next.starts_with("毫秒") => Some(1_000),
            _ if next.starts_with("分钟") => Some(60_000_000),
            _ => None,
        };
        let is_amount = number.split_once('.').is_some_and(|(_, cents)| cents.len() == 2);
        let is_true = match unit {
            Some(unit) => shown.has_span(number, unit),
            None => !is_amount || shown.amounts.contains(number),
        };
        (!is_true).then(|| format!("{number} {next}"))
    };
    words
        .iter()
        .zip(words.iter().skip(1).copied().chain([""]))
        .filter_map(unfounded_number)
        .collect()
}

#[test]
fn every_time_and_amount_is_in_the_run() {
    let mut unfounded_in = Vec::new();
    for lesson in sweep(with_recipes()) {
        let mut lesson_state = LessonState::new(Arc::clone(lesson)).unwrap();
        let parts = &lesson.script.task.parts;
        let mut shown = |at: usize| {
            let rehearsal = &mut lesson_state.rehearsals[lesson_state.pages[at].run];
            let here = rehearsal.stop(parts[at].after);
            RunNumbers::of(rehearsal, here)
        };
        for (number, part) in (1..).zip(parts) {
            // A question is about the next part, so its part may use the next part's numbers too.
            let mut here = shown(number - 1);
            if number < parts.len() && part.question.is_some() {
                let next = shown(number);
                here.spans.extend(next.spans);
                here.amounts.extend(next.amounts);
            }
            for lang in Lang::ALL {
                let asks = part.question.as_ref().map_or("", |question| question.text.say(lang));
                let premise =
                    part.question.as_ref().map_or("", |question| question.premise.say(lang));
                let said = [part.text.say(lang), part.slide.say(lang), asks, premise]
                    .map(|text| unfounded(text, &here))
                    .concat();
                unfounded_in
                    .extend(said.iter().map(|it| format!("{} part {number}: {it}", lesson.id)));
            }
        }
    }
    assert!(unfounded_in.is_empty(), "{}", unfounded_in.join("\n"));
}
