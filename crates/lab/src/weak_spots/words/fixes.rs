//! The fixes below a map in words: their names, and what the map's fault does under them.

use faultline_arenas::ledger::Law;
use faultline_arenas::wallet;
use faultline_engine::explain::weak_spots::{
    Baseline, MOST_MAPPED, SpotFault, SpotOutcome, SpotPlan,
};
use faultline_engine::words::text::labelled;
use faultline_engine::words::{Lang, Text, narrate, say};

use super::{differences, width};
use crate::fix::SEARCHING;
use crate::weak_spots::{Exposure, MapRow};

pub(crate) const NO_COUNTERPART: Text = Text::new(
    "outcome unknown: a fault has no counterpart here",
    "结果未知：有故障在此方案中无从对应",
);

/// Returns the question that heads the list of fixes.
pub fn fixes_question(plan: &SpotPlan) -> Text {
    match plan.unmapped_harm() {
        Some(_) => Text::new("Does a fix cure that?", "修复后还有这个问题吗？"),
        None => Text::new("Does a fix close it?", "修复后还有风险窗口吗？"),
    }
}

/// Says what the search does to a fix. Returns `None` if there are no fixes.
pub fn attack(lang: Lang, plan: &SpotPlan) -> Option<&'static str> {
    let text = Text::new(
        "A verdict does not depend on your run: each fix faces the attack of its mistake, one fault of any kind and a second click.",
        "结论与你的这次运行无关：每个修复都要经受针对该错误的攻击、任意类型的单个故障和重复点击。",
    );
    plan.fixes.last().map(|_| text.say(lang))
}

/// Names one of a plan's fixes, and adds a remark, which may be empty.
pub fn fix(lang: Lang, plan: &SpotPlan, nth: usize) -> (String, String) {
    let (fix, own) = (&plan.fixes[nth], plan.baseline.run.setup());
    if plan.is_cured && nth == 0 {
        return (
            say(lang, "Without its fix", "去掉现有的修复", &[]),
            differences(lang, &fix.setup, own).join(" · "),
        );
    }
    let title = match differences(lang, &fix.setup, plan.unfixed()) {
        _ if !fix.title.is_empty() => fix.title.say(lang).into(),
        changes if changes.is_empty() => say(lang, "Restart it", "自动重启", &[]),
        changes => changes.join(" · "),
    };
    let standing = match fix.setup == *own {
        true => Text::new("as in your run", "当前运行所用"),
        false => Text::new("instead", "取代现有修复"),
    };
    let remarks = plan.is_cured.then_some(standing).into_iter();
    let mut remarks: Vec<String> = remarks.map(|remark| remark.say(lang).into()).collect();
    // An isolation level means something else in each database.
    if fix.setup.settings.get(wallet::ISOLATION.name)
        != plan.unfixed().settings.get(wallet::ISOLATION.name)
    {
        let engine = fix.setup.settings.iter().find(|setting| setting.name == wallet::ENGINE.name);
        remarks.extend(engine.map(|engine| narrate::setting(lang, &engine)));
    }
    (title, remarks.join(" · "))
}

/// Says both facts about a fix in one line. Returns `None` until its row has all marks.
pub fn row_text(lang: Lang, row: &MapRow) -> Option<String> {
    let searching = row.is_judged().then(|| SEARCHING.say(lang));
    let verdict = row.verdict.as_ref().map(|verdict| verdict.headline(lang)).or(searching);
    let effect = &row.effect.as_ref()?.text;
    Some(verdict.map_or(effect.clone(), |verdict| format!("{effect} · {verdict}")))
}

/// Says that a fix's run breaks `law`, or is stuck, before the map's fault is added.
pub(crate) fn harmed_anyway(lang: Lang, baseline: &Baseline, law: Option<Law>) -> String {
    let harm = law.map_or(super::STUCK, |law| baseline.run.as_it_stands(law).breach).say(lang);
    match baseline.has_faults() {
        true => say(lang, "{}, even without this fault", "不加这个故障也会出事：{}", &[harm]),
        false => say(lang, "{}, without any fault", "没有故障也会出事：{}", &[harm]),
    }
}

/// Describes the window that a fix leaves. Compares its size with `before` only if both break the same law.
pub(crate) fn window_left(
    lang: Lang,
    fault: SpotFault,
    own: Exposure,
    before: Option<Exposure>,
) -> String {
    let size = |exposure: Exposure| {
        if fault.hits_messages() { exposure.marks as u64 } else { exposure.width.as_us() }
    };
    let amount = match own.marks {
        _ if !fault.hits_messages() => width(lang, own.width),
        1 => say(lang, "1 message", "1 条消息", &[]),
        count => say(lang, "{} messages", "{} 条消息", &[&count.to_string()]),
    };
    let is_alike = |before: &Exposure| {
        (before.worst.outcome, &before.worst.law) == (own.worst.outcome, &own.worst.law)
    };
    match before.filter(is_alike).map(size) {
        Some(before) if 5 * size(own) < 4 * before => {
            say(lang, "{}: smaller, but open", "{}：变小了，但还在", &[&amount])
        }
        Some(before) if 4 * size(own) > 5 * before => {
            say(lang, "{}: even more", "{}：反而更大", &[&amount])
        }
        Some(_) => say(lang, "still {}", "仍有 {}", &[&amount]),
        None if own.worst.outcome == SpotOutcome::Stuck => {
            labelled(lang, &amount, super::STUCK.say(lang))
        }
        None => labelled(lang, &amount, &own.worst.harm),
    }
}

/// Counts the runs of a row that were not judged, and says why one of them was not.
pub(crate) fn not_judged(lang: Lang, own: Exposure) -> String {
    say(
        lang,
        "none found, but at {} of its marks: {}",
        "未发现，但有 {} 处{}",
        &[&own.marks.to_string(), &own.worst.ending],
    )
}

/// Says that there was no window to close. `is_unfixed` tells whether `row` is the one without any fix.
pub(crate) fn no_window(lang: Lang, row: &MapRow, is_unfixed: bool) -> String {
    if row.is_cut_short {
        say(lang, "none found in {} steps", "前 {} 步内未发现", &[&MOST_MAPPED.to_string()])
    } else if is_unfixed {
        say(lang, "none found", "未发现", &[])
    } else {
        say(lang, "none found, with or without it", "有没有它都未发现", &[])
    }
}

pub(crate) fn closed(has_window: bool) -> Text {
    match has_window {
        true => Text::new("closes this window", "这个窗口已消除"),
        false => Text::new("cures this run", "这次运行没事了"),
    }
}
