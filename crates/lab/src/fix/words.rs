//! A verdict in words. In a lesson, they refer to its goal and its run.

use faultline_engine::RunFault;
use faultline_engine::explain::weak_spots::SpotFault;
use faultline_engine::fix::{FurtherSearch, Grade, Ruling};
use faultline_engine::run::is_precursor;
use faultline_engine::words::{Lang, Text, fix as lesson, narrate, say};
use faultline_kernel::Action;

use super::judge::{FixContext, HarmUnderFix, HarmWeight};
use crate::weak_spots::words::{kind, named};

pub const SEARCHING: Text = Text::new("Trying to break it…", "正在注入故障来检验……");
pub const NO_CURE: Text = Text::new(
    "None of the fixes that we simulate cures this.",
    "这里能模拟的修复方案都解决不了这个问题。",
);

const COMES_BACK: Text =
    Text::new("the machine must come back with its disk", "崩溃的机器必须能带着磁盘数据恢复");

const STOPPED_EARLY: Text = Text::new(
    "A search stopped early at its limit, so other harm may remain.",
    "有一项搜索达到上限，提前停止了，可能还有其他隐患。",
);

/// Gives the verdict in one line: `Holds, but Redis must keep its counter.`
pub(super) fn headline(
    lang: Lang,
    context: &FixContext,
    ruling: &Ruling,
    harms: &[HarmUnderFix],
) -> String {
    if context.is_of_draft {
        return draft_headline(lang, ruling, harms);
    }
    let holds = match context.is_in_lesson {
        true => Text::new("Goal met", "目标达成"),
        false => Text::new("Holds", "有效"),
    };
    let but = |clause: &str| say(lang, "{}, but {}.", "{}，但 {}。", &[holds.say(lang), clause]);
    let Some(harm) = harms.first().filter(|harm| harm.weight < HarmWeight::Remains) else {
        let has_no_damage = harms.iter().all(|harm| is_precursor(harm.breach.law));
        return match ruling.grade().works() {
            true if ruling.is_cut_short => {
                but(Text::new("a wider search did not finish", "更大范围的搜索没有完成").say(lang))
            }
            true if context.needs_restart => but(COMES_BACK.say(lang)),
            true if !context.is_in_lesson && ruling.may_leave_more && has_no_damage => {
                but(Text::new(
                    "the search under your settings stopped early",
                    "按你的设置进行的搜索提前停止了",
                )
                .say(lang))
            }
            true if !context.is_in_lesson && has_no_damage => {
                say(lang, "Holds: the search cannot break it.", "有效：搜索未能攻破。", &[])
            }
            true if !context.is_in_lesson => {
                say(lang, "Holds. Another problem remains.", "有效，另有隐患尚未解决。", &[])
            }
            _ => lesson::headline(lang, ruling),
        };
    };
    let (damage, cause) = (damage(lang, harm), cause(lang, harm));
    match (harm.weight, harm.caveat, cause) {
        (HarmWeight::Refutes, ..) if context.is_in_lesson => lesson::headline(lang, ruling),
        (HarmWeight::Refutes, Some(caveat), _)
            if harm.mistake().is_some_and(|mistake| !context.had(mistake)) =>
        {
            say(lang, "Fails: {}.", "无效：{}。", &[caveat.say(lang)])
        }
        (HarmWeight::Refutes, _, Some(cause)) if ruling.grade() != Grade::Fails => say(
            lang,
            "The search breaks it with {}: {}.",
            "搜索找到反例：{} 时，{}。",
            &[&cause, damage],
        ),
        (HarmWeight::Refutes, _, Some(cause)) => {
            say(lang, "Fails with {}: {}.", "无效：{} 时，{}。", &[&cause, damage])
        }
        (HarmWeight::Refutes, _, None) => say(lang, "Fails: {}.", "无效：{}。", &[damage]),
        (_, Some(caveat), _) => but(caveat.say(lang)),
        (_, _, Some(cause)) => but(&say(lang, "not with {}: {}", "{} 时，{}", &[&cause, damage])),
        (_, _, None) => {
            but(&say(lang, "not in every order of events: {}", "换一种事件顺序时：{}", &[damage]))
        }
    }
}

/// Says what the search has found in a finished draft.
fn draft_headline(lang: Lang, ruling: &Ruling, harms: &[HarmUnderFix]) -> String {
    match harms.first() {
        Some(harm) if harm.weight == HarmWeight::Remains => say(
            lang,
            "The real protocol has this limit too: {}.",
            "真实的协议也有这个局限：{}。",
            &[harm.mistake().map_or("", |limit| limit.name().say(lang))],
        ),
        Some(harm) => say(
            lang,
            "Our mistakes are fixed, but the search still breaks it: {}.",
            "埋下的问题都已修复，但搜索仍能攻破：{}。",
            &[&described(lang, harm)],
        ),
        None if ruling.is_cut_short || !ruling.grade().works() => say(
            lang,
            "The search found no harm, but did not finish.",
            "搜索没有发现损失，但未能完成。",
            &[],
        ),
        None => say(
            lang,
            "The search finds no wrong result under any one fault.",
            "任意一个故障下，搜索都没有发现错误的结果。",
            &[],
        ),
    }
}

/// Names the faults that break the fix, or those under which it holds.
pub(super) fn sentence(
    lang: Lang,
    context: &FixContext,
    ruling: &Ruling,
    harms: &[HarmUnderFix],
) -> String {
    match harms.first() {
        Some(harm) if harm.weight == HarmWeight::Refutes && !context.is_in_lesson => {
            let found = [damage(lang, harm), &lesson::cause(lang, harm.breach)];
            say(lang, "The run that beats it: {} ({}).", "反例：{}（{}）。", &found)
        }
        // The goal does not hold under the attack's faults; the remarks say why.
        Some(harm)
            if harm.is_left && harm.weight == HarmWeight::Condition && !context.is_in_lesson =>
        {
            String::new()
        }
        _ if ruling.further.iter().any(|it| it.found_by == FurtherSearch::Attack) => String::new(),
        _ => lesson::sentence(lang, ruling),
    }
}

/// Says which harm makes a fix conditional, what the fix assumes, and whether a search stopped early.
pub(super) fn remarks(
    lang: Lang,
    context: &FixContext,
    ruling: &Ruling,
    harms: &[HarmUnderFix],
) -> String {
    if harms.first().is_some_and(|harm| harm.weight == HarmWeight::Refutes)
        || !ruling.grade().works()
    {
        return String::new();
    }
    let condition = harms.first().filter(|harm| harm.weight == HarmWeight::Condition);
    let condition = condition.map(|harm| {
        say(lang, "Still possible: {}.", "仍可能发生：{}。", &[&described(lang, harm)])
    });
    let assumptions = context.assumptions.iter().map(|assumption| assumption.say(lang).to_owned());
    let stopped =
        (ruling.is_cut_short || ruling.may_leave_more).then(|| STOPPED_EARLY.say(lang).to_owned());
    Vec::from_iter(condition.into_iter().chain(assumptions).chain(stopped))
        .join(Text::new(" ", "").say(lang))
}

/// Says what remains, unless the verdict's sentence does.
pub(super) fn remains(
    lang: Lang,
    context: &FixContext,
    ruling: &Ruling,
    harm: &HarmUnderFix,
) -> String {
    match cause(lang, harm) {
        _ if ruling.breach().is_some() => String::new(),
        // The headline has named the limit.
        Some(cause) if context.is_of_draft => {
            say(lang, "With {}: {}.", "{} 时，{}。", &[&cause, damage(lang, harm)])
        }
        _ => lesson::remains(lang, &described(lang, harm)),
    }
}

fn damage(lang: Lang, harm: &HarmUnderFix) -> &'static str {
    harm.run.as_it_stands(harm.breach.law).breach.say(lang)
}

/// Names a harm, its mistake and its faults: `order charged twice (stale lock holder; a pause of 40 s)`.
fn described(lang: Lang, harm: &HarmUnderFix) -> String {
    let name = harm.mistake().map(|mistake| mistake.name().say(lang).to_owned());
    let cause =
        cause(lang, harm).unwrap_or_else(|| say(lang, "without any fault", "不需要任何故障", &[]));
    let origin =
        Vec::from_iter(name.into_iter().chain([cause])).join(Text::new("; ", "；").say(lang));
    say(lang, "{} ({})", "{}（{}）", &[damage(lang, harm), &origin])
}

/// Names the faults of a harm's run, and its second click. Returns `None` if it has neither.
fn cause(lang: Lang, harm: &HarmUnderFix) -> Option<String> {
    let run = &harm.run;
    let names = narrate::spoken_names(lang, run.world());
    // A run that breaks a safety law ends at its damage, so a fault that has not ended by then need not be permanent.
    let name = |fault: &RunFault| match (fault.kind(run), fault.action) {
        (SpotFault::DelayedMessage(_), _) if fault.lasts < Some(run.now()) => {
            named(lang, fault.kind(run))
        }
        (SpotFault::Mine, Action::Cut(..)) => say(lang, "a cut wire", "链路中断", &[]),
        (SpotFault::Mine, Action::Delay(..)) => say(lang, "a slow wire", "链路变慢", &[]),
        (SpotFault::Mine, _) => say(lang, "a wrong clock", "时钟不准", &[]),
        (kind @ (SpotFault::Pause(_) | SpotFault::CutOff(_)), _) => named(lang, kind),
        (SpotFault::CrashForGood, _) if harm.breach.law.is_of_the_end => {
            say(lang, "{} down for good", "{} 一直宕机", &[&names[fault.victim.index()]])
        }
        (SpotFault::Crash(_) | SpotFault::CrashForGood, _) => {
            say(lang, "a crash of {}", "{} 崩溃", &[&names[fault.victim.index()]])
        }
        (other, _) => kind(other).say(lang).into(),
    };
    let mut causes: Vec<String> = RunFault::all(run).iter().map(name).collect();
    causes.dedup();
    causes.extend(run.has_second_click().then(|| say(lang, "a second click", "重复点击", &[])));
    (!causes.is_empty()).then(|| narrate::list(lang, &causes))
}
