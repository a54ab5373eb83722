//! The notes below a survey's table, a sentence or two each: the workload, the bounds, and what was left out.

use super::counted_runs;
use crate::engine::explore::{Bounds, CutOff, Mistake, Outcome, Purpose, Survey, Way};
use crate::protocols::settings::Value;
use crate::words::explore::{happened, kind, left_out, sep, with_commas};
use crate::words::narrate::span;
use crate::words::text::fill;
use crate::words::{Lang, Text};

pub(crate) fn notes(lang: Lang, survey: &Survey) -> Vec<String> {
    let Some(answer) = survey.answer() else { return Vec::new() };
    let bounds = &survey.question.bounds;
    let mut notes = mistakes(lang, survey);
    let held = survey.findings.iter().filter(|it| it.answer.outcome == Outcome::Holds);
    let held = held.filter(|it| !matches!(it.part.purpose, Purpose::Outage { .. }));
    notes.extend(held.flat_map(|it| cut_off(lang, it.cut_off)));
    notes.extend(faults(lang, bounds));
    if survey
        .findings
        .iter()
        .any(|it| it.part.purpose == Purpose::Asked && it.part.question.bounds != *bounds)
    {
        let in_the_end = Text::new(
            "Pauses and cuts may last for ever, so what must happen in the end is not asked under them.",
            "暂停和断链可能永不结束，所以不在这两种故障下判断“最终必须发生”的不变量。",
        );
        notes.push(in_the_end.say(lang).to_owned());
    }
    notes.push(left_out(lang, &survey.from.world().names(), bounds));
    let states = survey.findings.iter().map(|it| it.answer.progress.statistics.distinct).sum();
    notes.push(fill(
        Text::new("{} states were searched.", "搜索了 {} 个状态。").say(lang),
        &[with_commas(states)],
    ));
    if answer.outcome == Outcome::Holds {
        notes.push(happened(lang, &answer.happened));
    }
    notes.retain(|note| !note.is_empty());
    notes
}

/// Says which workload the search took by itself, or else what the listed mistakes in the settings do.
fn mistakes(lang: Lang, survey: &Survey) -> Vec<String> {
    let Some((finding, _)) = survey.breaches().next() else {
        let gloss = |Mistake { setting, breaks_a_law, .. }| {
            let Value::Choice(choice) = setting.value else { return None };
            let words = if breaks_a_law {
                Text::new("“{}” is a known mistake. {}", "“{}”是已知的错误做法。{}")
            } else {
                Text::new("“{}” breaks no law, but it costs. {}", "“{}”不违反不变量，但有代价。{}")
            };
            Some(fill(words.say(lang), &[&setting.to_string(), choice.gloss.say(lang)]))
        };
        return Mistake::all_in(survey.from.setup()).filter_map(gloss).collect();
    };
    let Purpose::Mistake(Mistake { setting, workload, .. }) = finding.part.purpose else {
        return Vec::new();
    };
    let own = survey.from.setup().settings.changed();
    let added =
        finding.part.from.setup().settings.changed().into_iter().filter(|it| !own.contains(it));
    let mut took: Vec<String> = added.map(|it| it.to_string()).collect();
    let bounds = &finding.part.question.bounds;
    if workload.is_some_and(|it| !it.opening.is_empty()) {
        took.push(
            Text::new("an opening with several faults", "一段含多个故障的开局")
                .say(lang)
                .to_owned(),
        );
    } else {
        took.push(crate::words::explore::faults(lang, bounds.faults));
    }
    let words = Text::new(
        "The usual workload does not show the mistake “{}”, so the search took one that does: {}.",
        "通常的负载暴露不出错误做法“{}”，所以搜索改用了能暴露它的负载：{}。",
    );
    vec![fill(words.say(lang), &[setting.to_string(), took.join(sep(lang))])]
}

fn cut_off(lang: Lang, it: CutOff) -> impl Iterator<Item = String> {
    let crowded = Text::new(
        "Not followed to the end: {} with more than {} messages under way.",
        "没有搜完：{}，在途消息超过了 {} 条。",
    );
    let endless = Text::new(
        "Not followed to the end: {} that still went on {} steps after the last fault.",
        "没有搜完：{}，在最后一个故障之后 {} 步仍未结束。",
    );
    let both = [(crowded, it.crowded, it.under_way.into()), (endless, it.endless, it.longest)];
    both.into_iter().filter(|(_, runs, _)| *runs > 0).map(move |(words, runs, limit)| {
        fill(words.say(lang), &[counted_runs(lang, runs), with_commas(limit.into())])
    })
}

/// Says which faults a timed search tried, and when.
fn faults(lang: Lang, bounds: &Bounds) -> Vec<String> {
    let mut notes = Vec::new();
    if bounds.way > (Way::Timed { faults: 0 }) {
        let kinds: Vec<&str> = bounds.faults.kinds().map(|fault| kind(lang, fault)).collect();
        let words = Text::new(
            "Faults tried, at every moment of the first {}: {}.",
            "在前 {} 内的每个时刻尝试了：{}。",
        );
        notes.push(fill(words.say(lang), &[span(lang, bounds.within), kinds.join(sep(lang))]));
    }
    if bounds.any_time {
        let words = Text::new(
            "The last request also came at any later moment, with 1 fault at most.",
            "最后一个请求也尝试过在之后的任意时刻到来，此时最多 1 个故障。",
        );
        notes.push(words.say(lang).to_owned());
    }
    notes
}
