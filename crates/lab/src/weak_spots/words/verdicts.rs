//! The fixes below a map in words: their names, and the verdicts on them.

use faultline_engine::catalog::Setup;
use faultline_engine::explain::weak_spots::{
    Baseline, MOST_MAPPED, SpotFault, SpotOutcome, SpotPlan,
};
use faultline_engine::words::text::labelled;
use faultline_engine::words::{Lang, Text, narrate, say};
use faultline_engine::{RunFault, Timeline};
use faultline_kernel::Action;
use faultline_protocols::ledger::Law;
use faultline_protocols::wallet;

use super::{differences, named, width};
use crate::weak_spots::{Exposure, FixGrade, FixVerdict, MapRow, SpotMap};

pub(crate) const NO_COUNTERPART: Text = Text::new(
    "outcome unknown: a fault has no counterpart here",
    "结果未知：有故障在此方案中无从对应",
);
pub(crate) const GAVE_UP: Text =
    Text::new("none found, but the search did not finish", "未发现，但搜索没有完成");
pub(crate) const ONLY_THIS: Text = Text::new("closes only this window", "只消除了这一个窗口");

// The arguments of these templates are a run's faults and then its harm.
pub(crate) const MOVED: Text = Text::new("only moves it: {0}", "只是换了触发条件：{0}");
pub(crate) const FAILS: Text = Text::new("fails with {}: {}", "遇到{}仍会出事：{}");
pub(crate) const CLOSES_BUT: Text =
    Text::new("closes this window, but with {}: {}", "这个窗口已消除，但遇到{}时：{}");
pub(crate) const CURES_BUT: Text =
    Text::new("cures this run, but with {}: {}", "这次运行没事了，但遇到{}时：{}");
pub(crate) const REMAINS: Text =
    Text::new("meets the lesson’s goal, but with {}: {}", "本课目标已达成，但遇到{}时：{}");

const SEARCHING: Text = Text::new("none found yet; searching…", "暂未发现，正在搜索……");

/// Returns the question that heads the list of fixes.
pub fn fixes_question(plan: &SpotPlan) -> Text {
    match plan.unmapped_harm() {
        Some(_) => Text::new("Does a fix cure that?", "修复后还有这个问题吗？"),
        None => Text::new("Does a fix close it?", "修复后还有风险窗口吗？"),
    }
}

/// Says what the search may do to a fix, and what a green row assumes. Returns `None` if there are no fixes.
pub fn attack(lang: Lang, plan: &SpotPlan, map: &SpotMap) -> Option<String> {
    let mut said = vec![match plan.fixes.last()?.terms.as_deref() {
        Some((_, fix_it)) => faultline_engine::words::fix::attack(lang, fix_it, false),
        None => say(
            lang,
            "The search attacks each fix with one fault that ends while the customer still retries.",
            "搜索对每个修复注入一个故障，故障在用户放弃重试之前结束。",
            &[],
        ),
    }];
    for (fix, row) in plan.fixes.iter().zip(map.rows.iter().skip(1)) {
        if row.verdict.as_ref().is_some_and(|verdict| verdict.grade == FixGrade::Closed) {
            let assumed = fix.setup.assumptions().into_iter().map(|text| text.say(lang).to_owned());
            let new: Vec<String> = assumed.filter(|text| !said.contains(text)).collect();
            said.extend(new);
        }
    }
    Some(said.join(Text::new(" ", "").say(lang)))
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
    let remarks = plan.is_cured.then_some(standing).into_iter().chain(fix.caveat);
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

/// Returns the verdict on the plan's `nth` fix, which is `Undecided` while the search is running.
/// Returns `None` until the fix's marks are complete.
pub fn verdict(lang: Lang, map: &SpotMap, nth: usize) -> Option<FixVerdict> {
    let is_painted = map.is_painted || nth + 2 < map.rows.len();
    let searching =
        || FixVerdict::new(FixGrade::Undecided, SpotOutcome::NotJudged, SEARCHING.say(lang).into());
    map.rows.get(nth + 1)?.verdict.clone().or_else(|| is_painted.then(searching))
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

pub(crate) fn holds(lang: Lang, has_window: bool) -> String {
    match has_window {
        true => say(lang, "closes it, and survives the search", "窗口已消除，搜索也未能攻破", &[]),
        false => say(lang, "cures it, and survives the search", "问题已解决，搜索也未能攻破", &[]),
    }
}

/// Names the faults of a run that refutes a fix, and the settings in which the run differs from the fix.
pub(crate) fn cause(lang: Lang, run: &Timeline, fix: &Setup) -> String {
    // The run ends at its damage, so a fault that has not ended by then need not be permanent.
    let name = |fault: &RunFault| match (fault.kind(run), fault.action) {
        (SpotFault::DelayedMessage(_), _) if fault.lasts < Some(run.now()) => {
            named(lang, fault.kind(run))
        }
        (SpotFault::Mine, Action::Cut(..)) => say(lang, "a cut wire", "链路中断", &[]),
        (SpotFault::Mine, Action::Delay(..)) => say(lang, "a slow wire", "链路变慢", &[]),
        (SpotFault::Mine, _) => say(lang, "a wrong clock", "时钟不准", &[]),
        (kind @ (SpotFault::Pause(_) | SpotFault::CutOff(_)), _) => named(lang, kind),
        (SpotFault::Crash(_) | SpotFault::CrashForGood, _) => say(
            lang,
            "a crash of {}",
            "崩溃（{}）",
            &[&narrate::spoken_names(lang, run.world())[fault.victim.index()]],
        ),
        (kind, _) => super::kind(kind).say(lang).into(),
    };
    let mut faults: Vec<String> = RunFault::all(run).iter().map(name).collect();
    faults.dedup();
    let faults = if faults.is_empty() {
        say(lang, "another order of events", "另一种事件顺序", &[])
    } else {
        narrate::list(lang, &faults)
    };
    match differences(lang, run.setup(), fix) {
        settings if settings.is_empty() => faults,
        settings => say(lang, "{} ({})", "{}（{}）", &[&faults, &settings.join(" · ")]),
    }
}
