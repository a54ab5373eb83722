//! The notes about somebody's own program: what to change, or what “holds” does not cover.

use std::collections::{BTreeMap, BTreeSet};

use crate::engine::diagnosis::diagnose;
use crate::engine::explore::{Fault, Finding, Outcome, Purpose, Survey};
use crate::ledger::Law;
use crate::protocols::program::Language;
use crate::words::diagnosis::{advice, takes};
use crate::words::explore::{kind, sep};
use crate::words::text::fill;
use crate::words::{Lang, Text};

/// The most values of a setting that are listed between its first and its last.
const MOST_LISTED: usize = 8;

/// Says what the breach of `law` takes and what cures it, and which other single faults break the law too.
pub(crate) fn remedy(lang: Lang, survey: &Survey, finding: &Finding, law: Law) -> Vec<String> {
    let Some(run) = &finding.run else { return Vec::new() };
    let mut notes = advice(lang, run, law);
    let alone = survey.findings.iter().filter(|it| it.part.question.laws == [law]);
    let alone = alone.filter_map(|it| {
        if let Purpose::Alone(fault) = it.part.purpose { Some((fault, it)) } else { None }
    });
    let (mut enough, mut harmless): (Vec<String>, Vec<Fault>) = Default::default();
    for (fault, it) in alone {
        match it.run.as_ref().filter(|_| it.gap.is_none()) {
            Some(run) => enough.extend(diagnose(run, law).map(|found| takes(lang, run, &found))),
            None if it.answer.outcome == Outcome::Holds && survey.first_gap().is_none() => {
                harmless.push(fault)
            }
            None => {}
        }
    }
    if !enough.is_empty() {
        let words = Text::new("Each of these is enough, too: {}.", "以下任一故障也足以触发：{}。");
        notes.push(fill(words.say(lang), &[enough.join(Text::new("; ", "；").say(lang))]));
    }
    // On its way to Redis, a message is late by a cut.
    if !harmless.contains(&Fault::Cut) {
        harmless.retain(|it| *it != Fault::Delay);
    }
    if !harmless.is_empty() {
        let kinds: Vec<&str> = harmless.into_iter().map(|it| kind(lang, it)).collect();
        let words = Text::new(
            "Within the bounds, one fault of these kinds is not enough: {}.",
            "在搜索范围内，只出一次以下故障不会触发：{}。",
        );
        notes.push(fill(words.say(lang), &[kinds.join(sep(lang))]));
    }
    notes
}

/// Quotes the line that a gap or a doubt is about.
pub(crate) fn doubted_line(lang: Lang, survey: &Survey) -> Option<String> {
    let line = survey.gap().map(|it| it.1.line).or(survey.doubt.as_ref().map(|it| it.line))?;
    let text = survey.from.setup().settings.program()?.line(line);
    let words = Text::new("Line {}: {}", "第 {} 行：{}").say(lang);
    (!text.is_empty()).then(|| fill(words, &[&line.to_string(), text]))
}

/// Names the engine and, if no law breaks, the other worlds, the lines that never ran and the exceptions.
pub(super) fn notes(lang: Lang, survey: &Survey) -> Vec<String> {
    let setup = survey.from.setup();
    let Some(program) = setup.settings.program_in(Language::Python) else { return Vec::new() };
    let mut notes = Vec::new();
    let mut note = |words: Text, parts: Vec<String>| {
        notes.extend((!parts.is_empty()).then(|| fill(words.say(lang), &[parts.join(sep(lang))])));
    };
    note(
        Text::new(
            "It ran in {}. Threads switch only when they wait, in one order.",
            "运行于 {}。线程只在等待时切换，且只有一种顺序。",
        ),
        program.versions().into_iter().collect(),
    );
    let environment = |it: &Finding| {
        let all = it.part.from.setup().settings.program()?.environment().iter();
        let all: Vec<String> = all.map(|(name, value)| format!("{name}={value}")).collect();
        (!all.is_empty()).then(|| all.join(" "))
    };
    note(
        Text::new("It fails with {}.", "出问题的配置：{}。"),
        survey.findings.iter().filter(|it| it.found().is_some()).filter_map(environment).collect(),
    );
    if survey.answer().is_none_or(|answer| answer.outcome != Outcome::Holds) {
        let later = Text::new(
            "Resets, errors 5xx and a second order are tried in full only once every law holds.",
            "连接重置、5xx 错误和第二个订单，要等所有不变量都成立之后才会全部尝试。",
        );
        notes.extend(survey.doubt.is_none().then(|| later.say(lang).to_owned()));
        return notes;
    }
    if let Some(met) = &survey.coverage {
        let stretch = |(first, last): (u32, u32)| {
            if first == last { first.to_string() } else { format!("{first}–{last}") }
        };
        note(
            Text::new(
                "Lines that never ran, so nothing is known of them: {}.",
                "从未执行、因此没有检验到的行：{}。",
            ),
            met.never_ran().into_iter().map(stretch).collect(),
        );
        let raised = |(class, lines): (&String, &BTreeSet<u32>)| {
            let lines: Vec<String> = lines.iter().map(u32::to_string).collect();
            let words = if lines.len() == 1 {
                Text::new("{} (line {})", "{}（第 {} 行）")
            } else {
                Text::new("{} (lines {})", "{}（第 {} 行）")
            };
            fill(words.say(lang), &[class, &lines.join(sep(lang))])
        };
        note(
            Text::new("Exceptions that left pay: {}.", "从 pay 抛出的异常：{}。"),
            met.raised.iter().map(raised).collect(),
        );
    }
    note(
        Text::new(
            "The key has a setting from line {}. It must be the same in every worker, also during a deployment.",
            "幂等键用到了第 {} 行读取的配置。它在每个 worker 上都必须相同，发布期间也一样。",
        ),
        program.shared_settings().iter().map(u32::to_string).collect(),
    );
    note(
        Text::new("It was also searched with {}.", "还在以下环境变量下搜索过：{}。"),
        Vec::from_iter(survey.findings.iter().filter_map(environment).collect::<BTreeSet<_>>()),
    );
    let own = setup.settings.changed();
    let worlds = survey.findings.iter().filter(|it| it.part.purpose == Purpose::World);
    let settings = worlds
        .flat_map(|it| it.part.from.setup().settings.changed())
        .filter(|it| !own.contains(it));
    let mut values: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for it in settings {
        values.entry(it.name.to_string()).or_default().insert(it.value.to_string());
    }
    let setting = |(name, values): (String, BTreeSet<String>)| match &values
        .into_iter()
        .collect::<Vec<_>>()[..]
    {
        [first, between @ .., last] if between.len() > MOST_LISTED => {
            format!("{name}={first}…{last}")
        }
        all => format!("{name}={}", all.join("/")),
    };
    let settings = values.into_iter().map(setting).collect();
    note(
        Text::new(
            "Also tried, one at a time: {}. Each met only some faults. After a decline, a refusal with 4xx or a long outage, only a false “paid” counted; with other clocks or forgotten keys, only a double charge.",
            "还分别尝试了：{}。每项只尝试了部分故障。扣款被拒、4xx 拒绝或长时间中断时，只检查是否误报“已付款”；时钟不同或幂等键过期时，只检查是否重复扣款。",
        ),
        settings,
    );
    notes
}
