//! A run as plain text, for tickets and screen readers.

use std::ops::RangeInclusive;

use faultline_arenas::ledger::{Law, Verdict};
use faultline_kernel::{Fate, Span};

use super::narrate::{
    misfire_sentence, news_of_run, outcome_in_run, protocol_title, request_name, setting,
    settlement_word, spoken_names, step_sentence, verdict_word,
};
use super::text::{self, fill};
use super::{Lang, Text, say};
use crate::Timeline;
use crate::run::news::is_fault_or_repair;

/// The most steps that a report lists. For a longer run, it lists only the first and the last steps.
const MOST_LISTED: usize = 200;

/// Formats the run up to its current step as plain text: the setup, the events, the broken laws and the ledger.
pub fn incident_report(lang: Lang, timeline: &Timeline) -> String {
    report_with(lang, timeline, story(lang, timeline))
}

/// Formats the report with an explanation instead of the events.
/// Each of the explanation's `sentences` comes with its step.
pub fn explained_report(
    lang: Lang,
    timeline: &Timeline,
    headline: &str,
    sentences: &[(usize, &str)],
) -> String {
    let mut story = vec![format!("  {headline}")];
    for (number, (step, sentence)) in (1_usize..).zip(sentences) {
        let time = stamp(timeline.index().time(*step));
        story.push(say(
            lang,
            "  {}. {} (step {}, {})",
            "  {}. {}（第 {} 步，{}）",
            &[&number.to_string(), sentence, &step.to_string(), time.trim_start()],
        ));
    }
    report_with(lang, timeline, story)
}

fn report_with(lang: Lang, timeline: &Timeline, story: Vec<String>) -> String {
    let sections = [
        (None, title(lang, timeline)),
        (Some(Text::new("Setup", "设置")), setup(lang, timeline)),
        (Some(Text::new("What happened", "经过")), story),
        (Some(Text::new("Laws", "不变量")), laws(lang, timeline)),
        (Some(Text::new("Ledger", "账本")), ledger(lang, timeline)),
        (Some(Text::new("To compare", "核对")), identity(lang, timeline)),
    ];
    let mut report = String::new();
    for (heading, lines) in sections {
        if let Some(heading) = heading {
            report.push_str(&format!("\n{}\n", heading.say(lang)));
        }
        for line in lines {
            report.push_str(&line);
            report.push('\n');
        }
    }
    report
}

/// Returns each step in `range` as its number, counted from 1, and a sentence with its time. Skips steps that the
/// current branch does not have.
pub fn transcript(
    lang: Lang,
    timeline: &Timeline,
    range: RangeInclusive<usize>,
) -> Vec<(usize, String)> {
    let last = (*range.end()).min(timeline.len());
    let line = |step| {
        let record = timeline.record(step)?;
        let time = stamp(timeline.index().time(step));
        Some((step, format!("{time}  {}", step_sentence(lang, timeline.world(), &record))))
    };
    (*range.start()..=last).filter_map(line).collect()
}

/// Formats the time since the start of a run, to the millisecond.
pub(super) fn stamp(time: Span) -> String {
    let us = time.as_us();
    format!("{:>3}.{:03} s", us / 1_000_000, us / 1_000 % 1_000)
}

fn labelled(lang: Lang, label: &str, value: &str) -> String {
    format!("  {}", text::labelled(lang, label, value))
}

fn title(lang: Lang, timeline: &Timeline) -> Vec<String> {
    let entry = timeline.setup().entry;
    let protocol = protocol_title(lang, entry.arena, entry.id);
    let laws = timeline.broken().into_iter().map(|(law, _)| law);
    let (headline, _) = news_of_run(lang, timeline, laws);
    vec![say(lang, "Incident report: {} ({})", "事故报告：{}（{}）", &[&headline, protocol])]
}

fn setup(lang: Lang, timeline: &Timeline) -> Vec<String> {
    let setup = timeline.setup();
    let changed = setup.settings.changed();
    let settings = setup.settings.iter().map(|it| {
        let mark = if changed.contains(&it) { " *" } else { "" };
        format!("  {}{mark}", setting(lang, &it))
    });
    let seed = Text::new("Seed", "种子").say(lang);
    let note = Text::new("  * not the default", "  * 不是默认值").say(lang);
    let note = (!changed.is_empty()).then(|| note.to_string());
    settings.chain([labelled(lang, seed, &setup.seed.to_string())]).chain(note).collect()
}

/// Lists the steps that have a domain event, a fault or repair, or a lost message.
fn steps_that_matter(timeline: &Timeline) -> Vec<usize> {
    let here = timeline.position();
    let index = timeline.index();
    let events = index.events_between(1, here);
    let with_events = events.iter().map(|(step, _)| *step as usize);
    let log = timeline.branch().log().iter().take(here);
    let faults = (1..).zip(log).filter(|(_, entry)| is_fault_or_repair(entry.step.action));
    let faults = faults.map(|(step, _)| step);
    let lost = index.messages().iter().filter_map(|message| message.ended);
    let lost = lost.filter(|(_, fate)| *fate != Fate::Handled).map(|(step, _)| step as usize);
    let mut matters = vec![false; here + 1];
    for step in with_events.chain(faults).chain(lost).filter(|step| *step <= here) {
        matters[step] = true;
    }
    (0..=here).filter(|step| matters[*step]).collect()
}

fn story(lang: Lang, timeline: &Timeline) -> Vec<String> {
    let steps = steps_that_matter(timeline);
    let omitted = steps.len().saturating_sub(MOST_LISTED);
    let first = if omitted == 0 { steps.len() } else { MOST_LISTED / 2 };
    let mut lines: Vec<String> =
        steps.iter().take(first).flat_map(|step| step_lines(lang, timeline, *step)).collect();
    if omitted > 0 {
        lines.push(say(
            lang,
            "  … {} steps left out …",
            "  ……此处省略 {} 步……",
            &[&omitted.to_string()],
        ));
    }
    lines.extend(
        steps.iter().skip(first + omitted).flat_map(|step| step_lines(lang, timeline, *step)),
    );
    lines
}

fn step_lines(lang: Lang, timeline: &Timeline, step: usize) -> Vec<String> {
    let names = spoken_names(lang, timeline.world());
    let index = timeline.index();
    let sentences = transcript(lang, timeline, step..=step).into_iter();
    let mut lines: Vec<String> =
        sentences.map(|(step, sentence)| format!("  {step:>4}  {sentence}")).collect();
    let broken = index.breaks().iter().filter(|(_, at)| *at as usize == step);
    lines.extend(broken.map(|(law, _)| {
        say(
            lang,
            "        ! Here a law breaks: {}",
            "        ! 不变量在此被违反：{}",
            &[law.title.say(lang)],
        )
    }));
    let misfires = index.misfires().iter().filter(|misfire| misfire.step as usize == step);
    lines.extend(
        misfires.map(|misfire| format!("        ! {}", misfire_sentence(lang, &names, misfire))),
    );
    lines
}

fn laws(lang: Lang, timeline: &Timeline) -> Vec<String> {
    let here = timeline.position();
    let verdicts = timeline.world().verdicts(timeline.is_over());
    let line = |(law, verdict): (Law, Verdict)| {
        // A liveness law is judged only at the end, because the user can still intervene to finish an open order.
        let ever = (!law.is_of_the_end).then(|| timeline.index().broken_at(law));
        let broken = ever.flatten().filter(|step| *step as usize <= here);
        let said = match broken {
            Some(step) => say(lang, "broken at step {}", "在第 {} 步被违反", &[&step.to_string()]),
            None => verdict_word(lang, verdict).to_string(),
        };
        let mark = if broken.is_some() || verdict == Verdict::Broken { " !" } else { "" };
        format!("{}{mark}", labelled(lang, law.title.say(lang), &said))
    };
    verdicts.into_iter().map(line).collect()
}

fn ledger(lang: Lang, timeline: &Timeline) -> Vec<String> {
    let books = timeline.world().books();
    let (arena, calls) = (timeline.setup().entry.arena, timeline.world().calls());
    let payments = books.payments.iter().map(|payment| {
        let (outcome, _) = outcome_in_run(lang, timeline, payment);
        let name = request_name(lang, arena, calls, payment.id);
        if !calls.is_empty() {
            return labelled(lang, &name, &outcome);
        }
        let status = settlement_word(lang, payment.settlement);
        let words = Text::new("  {}, {}: {}; {}", "  {}，金额 {}：{}；{}").say(lang);
        fill(words, &[&name, &payment.amount.to_string(), &outcome, status])
    });
    let accounts = books.accounts.iter();
    accounts
        .map(|account| labelled(lang, account.owner, &account.balance.to_string()))
        .chain(payments)
        .map(|line| timeline.renamed(line))
        .collect()
}

/// Returns the lines that identify a run: its current step, the world's fingerprint there, and Faultline's version.
fn identity(lang: Lang, timeline: &Timeline) -> Vec<String> {
    let steps = [timeline.position(), timeline.len()].map(|steps| steps.to_string());
    let place = fill(Text::new("  Step {} of {}", "  第 {} 步，共 {} 步").say(lang), &steps);
    let fingerprint = Text::new("Fingerprint", "指纹").say(lang);
    let version = Text::new("Version", "版本").say(lang);
    vec![
        place,
        labelled(lang, fingerprint, &timeline.fingerprint().to_string()),
        labelled(lang, version, concat!("Faultline ", env!("CARGO_PKG_VERSION"))),
    ]
}

#[cfg(test)]
mod tests {
    use faultline_kernel::Action;

    use super::*;
    use crate::catalog::{self, Setup};
    use crate::{Instruction, Rule, Trigger, Until};

    fn run() -> Timeline {
        let mut setup = Setup::of(catalog::find("lock", "none").expect("it is in the catalog"));
        setup.settings.set("ask-again", "1s").unwrap();
        let submit = Rule {
            trigger: Trigger::At(Span::ZERO),
            instruction: Instruction::Do(Action::Command(0)),
            lasts: None,
            line: 1,
        };
        let mut timeline = Timeline::new(setup, vec![submit]);
        timeline.play(Until::Quiet).unwrap();
        timeline
    }

    #[test]
    fn a_report_tells_the_whole_run() {
        let timeline = run();
        let report = incident_report(Lang::En, &timeline);
        let fingerprint = timeline.fingerprint().to_string();
        for part in [
            "Incident report: Order 42 charged twice (No lock)",
            "Ask again: 1 s *",
            "Seed: 1",
            "0.000 s  A customer submits order 42",
            "bank gets “POST /charges order=42",
            "! Here a law breaks: An order is charged once",
            "An order is charged once: broken at step",
            "Order 42, 100.00: charged twice; done, customer told",
            "alice: 300.00",
            &fingerprint,
        ] {
            assert!(report.contains(part), "{part}\n{report}");
        }
        let chinese = incident_report(Lang::Zh, &timeline);
        assert!(chinese.starts_with("事故报告：订单 42 被扣款两次（不加锁）"), "{chinese}");
    }

    #[test]
    fn a_report_ends_where_the_run_stands() {
        let mut timeline = run();
        timeline.seek(0);
        let report = incident_report(Lang::En, &timeline);
        assert!(report.contains("No payment was requested") && !report.contains(" ! "), "{report}");
    }

    #[test]
    fn a_transcript_has_a_line_for_every_step() {
        let timeline = run();
        let all = transcript(Lang::Zh, &timeline, 1..=usize::MAX);
        assert_eq!(all.len(), timeline.len());
        assert_eq!(all.first().map(|(step, _)| *step), Some(1));
        assert!(transcript(Lang::En, &timeline, 0..=0).is_empty());
    }
}
