//! The answer of a survey, for the page and the command line: one line, a table of laws, and notes on the bounds.

mod notes;
mod rows;

use faultline_arenas::ledger::Law;
use faultline_kernel::NodeId;

use super::explore::{counted, faults, kind, quoted, reason, sep, with_commas};
use super::narrate::{span, spoken_names};
use super::text::fill;
use super::{Lang, Text, say};
use crate::explore::{
    Bounds, Fault, Faults, Finding, Found, Mistake, OutageHarm, Outcome, PlannedSearch, Purpose,
    SearchPlan, Way,
};

pub use notes::known_mistakes;
pub(crate) use notes::{counts, notes};
pub(crate) use rows::rows;
pub use rows::{LawRow, Standing};

/// Says what is safe, what is not, and under how many faults. `shown` is the breach whose run comes with the answer.
pub(crate) fn headline(lang: Lang, survey: &SearchPlan, shown: Option<(&Finding, Law)>) -> String {
    let Some(first) = survey.findings.first() else { return String::new() };
    let verdict = match shown {
        Some((finding, law))
            if finding.costs_only_time(law)
                && first.answer.outcome == Outcome::Holds
                && first.part.question.laws[0] != law =>
        {
            let safe = holds(lang, survey, &first.part.question.bounds);
            fill(BUT.say(lang), &[safe, breach(lang, finding, law)])
        }
        Some((finding, law)) if has_only_two_holders(survey) => {
            let safe = holds(lang, survey, &first.part.question.bounds);
            fill(BUT.say(lang), &[safe, breach(lang, finding, law)])
        }
        Some((finding, law)) if turns_cures_off(survey, finding) => {
            let safe = Text::new(
                "With your settings the search finds nothing",
                "按你的设置，搜索没有发现问题",
            );
            fill(BUT.say(lang), &[safe.say(lang), &breach(lang, finding, law)])
        }
        Some((finding, law)) => broken(lang, finding, law),
        None => unbroken(lang, survey, holds),
    };
    with_cut_off(lang, survey, verdict)
}

/// Tells whether the usual search has found two holders of a lock, and has shown that they cost nothing.
fn has_only_two_holders(survey: &SearchPlan) -> bool {
    let Some((first, rest)) = survey.findings.split_first() else { return false };
    first.part.purpose == Purpose::Asked
        && first.found().is_some_and(|found| found.laws == [Law::AT_MOST_ONE_HOLDER])
        && Mistake::all_in(survey.from.setup()).next().is_none()
        && survey.planned.is_empty()
        && !rest.is_empty()
        && rest
            .iter()
            .all(|it| it.part.purpose == Purpose::Rest && it.answer.outcome == Outcome::Holds)
}

/// Tells whether a search has added mistakes to the user's setup, in order to show one that the user has set.
fn turns_cures_off(survey: &SearchPlan, finding: &Finding) -> bool {
    let mistakes = |setup| Mistake::all_in(setup).count();
    matches!(finding.part.purpose, Purpose::Mistake(_))
        && mistakes(finding.part.from.setup()) > mistakes(survey.from.setup())
}

/// Returns the verdict for a breach, such as `Not safe: “An order is charged once” breaks with 1 pause.`
pub(crate) fn broken(lang: Lang, finding: &Finding, law: Law) -> String {
    let words = if finding.costs_only_time(law) {
        ALONE
    } else {
        Text::new("Not safe: {}.", "不安全：{}。")
    };
    fill(words.say(lang), &[breach(lang, finding, law)])
}

/// Returns the verdict of a survey that found no breach. `holds` describes what is proved within the given bounds.
pub(crate) fn unbroken(
    lang: Lang,
    survey: &SearchPlan,
    holds: fn(Lang, &SearchPlan, &Bounds) -> String,
) -> String {
    let say = |words: Text, with: &[&str]| fill(words.say(lang), with);
    let (Some(answer), Some(first)) = (survey.answer(), survey.findings.first()) else {
        return String::new();
    };
    let safe = holds(lang, survey, &first.part.question.bounds);
    if let Some((node, finding)) = survey.loss() {
        return loses(lang, survey, node, finding);
    }
    match &answer.outcome {
        Outcome::Unfinished(why) => {
            let certain = match (&first.answer.outcome, first.answer.proved) {
                (Outcome::Holds, _) => Some(first.part.question.bounds.clone()),
                (_, proved) => {
                    proved.map(|faults| with_faults(&first.part.question.bounds, faults))
                }
            };
            let stopped =
                say(Text::new("Not decided: {}.", "尚无结论：{}。"), &[reason(*why).say(lang)]);
            let Some(certain) = certain else { return stopped };
            let words = Text::new("{} Certain so far: {}.", "{}目前可以确定：{}。");
            say(words, &[&stopped, &holds(lang, survey, &certain)])
        }
        _ => match (unshown_mistake(survey), survey.blocking()) {
            (Some(mistake), blocking) => {
                let under = under(lang, survey, &first.part.question.bounds);
                let none = say(Text::new("No law breaks {}", "{}没有不变量被违反"), &[&under]);
                let held = if survey.question.laws.len() > 1 { &none } else { &safe };
                let words =
                    Text::new("{}, which this search does not show", "{}，只是这次搜索没有暴露它");
                let known = say(BUT, &[held, &say(words, &[&is_known(lang, mistake)])]);
                let Some((node, finding)) = blocking else { return known };
                let blocks = blocks(lang, survey, node, finding);
                say(Text::new("{} Also, {}.", "{}另外，{}。"), &[&known, &blocks])
            }
            (None, Some((node, finding))) => say(
                Text { zh: "{}，但 {}。", ..BUT },
                &[&safe, &blocks(lang, survey, node, finding)],
            ),
            (None, None) => say(ALONE, &[&safe]),
        },
    }
}

/// Appends to `verdict` the number of runs that limits cut off, if there are any.
pub(crate) fn with_cut_off(lang: Lang, survey: &SearchPlan, verdict: String) -> String {
    let held =
        survey.findings.iter().filter(|it| it.decides() && it.answer.outcome == Outcome::Holds);
    match held.map(|it| it.cut_off.runs()).sum() {
        0 => verdict,
        runs => fill(
            Text::new("{} Limits cut off {}.", "{}有 {}因达到上限而没有搜完。").say(lang),
            &[verdict, counted_runs(lang, runs)],
        ),
    }
}

const ALONE: Text = Text::new("{}.", "{}。");
const BUT: Text = Text::new("{}, but {}.", "{}，但{}。");

/// Returns a mistake in the setup that is known to break a law, if the survey found no breach.
pub fn unshown_mistake(survey: &SearchPlan) -> Option<Mistake> {
    Mistake::all_in(survey.from.setup())
        .find(|it| it.breaks_a_law && survey.breaches().next().is_none())
}

/// Returns a clause such as `“fencing off” is a known mistake`.
fn is_known(lang: Lang, mistake: Mistake) -> String {
    let Some(setting) = mistake.setting else {
        return Text::new("this protocol has a known flaw", "这个协议有已知的缺陷")
            .say(lang)
            .to_owned();
    };
    fill(
        Text::new("“{}” is a known mistake", "“{}”是已知的错误做法").say(lang),
        &[setting.to_string()],
    )
}

/// Describes what holds within `bounds`: `The money is safe under 1 fault`, or a similar clause about the checked laws.
fn holds(lang: Lang, survey: &SearchPlan, bounds: &Bounds) -> String {
    let (asked, under) = (&survey.question.laws, under(lang, survey, bounds));
    let all = survey.from.world().laws();
    let is_about_money = survey.from.world().calls().is_empty();
    match asked[..] {
        [law] => {
            let law = quoted(lang, law.title.say(lang));
            fill(Text::new("{} holds {}", "{}{}成立").say(lang), &[law, under])
        }
        _ if is_about_money && all.iter().all(|law| asked.contains(law)) => {
            fill(Text::new("The money is safe {}", "{}资金安全").say(lang), &[under])
        }
        _ => fill(
            Text::new("Every judged law holds {}", "{}所判断的不变量都成立").say(lang),
            &[under],
        ),
    }
}

/// Describes a breach, such as `“An order is charged once” breaks with 1 pause`.
fn breach(lang: Lang, finding: &Finding, law: Law) -> String {
    let words = Text::new("{} breaks {}", "{}{}被违反");
    fill(words.say(lang), &[quoted(lang, law.title.say(lang)), with(lang, finding)])
}

/// Describes the faults and conditions that a breach needs, such as `with 1 pause`.
pub(crate) fn with(lang: Lang, finding: &Finding) -> String {
    let used = finding.found().map_or(Faults::NONE, |found| found.faults);
    let words = match (finding.part.purpose, &finding.part.question.bounds.way, used) {
        (Purpose::Mistake(Mistake { workload: Some(it), .. }), ..) if !it.opening.is_empty() => {
            Text::new("after an opening with faults", "在一段含故障的开局之后")
        }
        (_, Way::Asynchronous { .. }, Faults::NONE) => {
            Text::new("by the order of events", "仅因事件的顺序")
        }
        (.., Faults::NONE) => Text::new("with no faults", "在没有故障时"),
        _ if finding.found().is_some_and(Found::slows_a_wire) => {
            Text::new("with 1 slow wire", "在 1 条链路变慢后")
        }
        _ => Text::new("with {}", "在 {}后"),
    };
    let takes = words.say(lang).replace("{}", &faults(lang, used));
    let PlannedSearch { purpose, from, .. } = &finding.part;
    let settings = || {
        let changed = from.setup().settings.changed().into_iter();
        changed.map(|it| format!("{}={}", it.name, it.value)).collect::<Vec<_>>().join(sep(lang))
    };
    let when = match purpose {
        Purpose::Mistake(_) if Mistake::all_in(from.setup()).count() > 1 => {
            let words = Text::new(
                "{}, once other cures are off too ({})",
                "在其他修复也关闭时（{1}），{0}",
            );
            return fill(words.say(lang), &[takes, settings()]);
        }
        Purpose::Mistake(_) => Text::new("{}, under another workload", "换一种负载，{}"),
        Purpose::World { after: Some(before) } => {
            let words = match used {
                Faults::NONE => Text::new("after {1}", "在{1}之后"),
                _ => Text::new("{0} after {1}", "在{1}之后，{0}"),
            };
            return fill(words.say(lang), &[&takes, before.say(lang)]);
        }
        Purpose::World { after: None } => {
            return fill(
                Text::new("{} and {}", "设置 {1} 时，{0}").say(lang),
                &[takes, settings()],
            );
        }
        // A search from the start begins after just one step, the first request.
        _ if from.len() > 1 => Text::new("{} after the first steps", "在已有步骤之后，{}"),
        _ => return takes,
    };
    fill(when.say(lang), &[takes])
}

/// Describes how an outage of `node` loses money permanently, and that the other laws still hold.
fn loses(lang: Lang, survey: &SearchPlan, node: NodeId, finding: &Finding) -> String {
    let words = Text::new(
        "Money can be lost for good: 1 crash of {} (down for {}) uses up every retry.",
        "资金可能永久丢失：{} 崩溃一次（宕机 {}），重试就会耗尽。",
    );
    let lost =
        fill(words.say(lang), &[names(lang, survey, &[node]), span(lang, finding.downtime())]);
    let is_decided = survey.answer().is_some_and(|answer| answer.outcome == Outcome::Holds);
    if survey.question.laws.len() == 1 || !is_decided {
        return lost;
    }
    let words = Text::new("{} The other laws hold {}.", "{}其他不变量{}成立。");
    fill(words.say(lang), &[lost, under(lang, survey, &survey.question.bounds)])
}

/// Describes how a crash of `node` blocks a payment, such as `1 crash of the coordinator blocks the transfer`.
fn blocks(lang: Lang, survey: &SearchPlan, node: NodeId, finding: &Finding) -> String {
    let payment =
        survey.from.setup().entry.arena.payment.say(lang).replace(" {id}", "").to_lowercase();
    let name = &names(lang, survey, &[node]);
    if finding.part.purpose == (Purpose::Outage { node, leaves: OutageHarm::BankInDoubt }) {
        let words = Text::new("1 crash of {} blocks the {}", "{} 崩溃一次就会阻塞{}");
        return fill(words.say(lang), &[name, &payment]);
    }
    fill(
        Text::new(
            "1 crash of {} blocks the {} while it is down",
            "{} 崩溃一次，就会在它恢复之前阻塞{}",
        )
        .say(lang),
        &[name, &payment],
    )
}

fn with_faults(bounds: &Bounds, faults: u8) -> Bounds {
    Bounds { way: Way::Timed { faults }, faults: bounds.faults.at_most(faults), ..bounds.clone() }
}

/// Names the faults of a search in a few words: `under 2 faults`, `under 1 fault (drop, delay)`, `under 2 pauses`.
pub(crate) fn under(lang: Lang, survey: &SearchPlan, bounds: &Bounds) -> String {
    let most = match bounds.way {
        Way::Timed { faults } => faults.min(bounds.faults.total()),
        Way::Asynchronous { timers } => {
            let words = Text::new(
                "in any order of events, with at most {} timers and {}",
                "在事件顺序任意（最多 {} 个定时器，{}）时",
            );
            return fill(words.say(lang), &[timers.to_string(), faults(lang, bounds.faults)]);
        }
    };
    let allowed = bounds.faults.at_most(most);
    let kinds: Vec<Fault> = allowed.kinds().collect();
    let total = say(
        lang,
        if most == 1 { "{} fault" } else { "{} faults" },
        "{} 个故障",
        &[&most.to_string()],
    );
    let mut details = Vec::new();
    let what = match kinds[..] {
        [] => return Text::new("without faults", "在没有故障时").say(lang).to_owned(),
        [only] => counted(lang, most, only),
        _ if allowed == Bounds::timed(most).faults => total,
        _ => {
            let one = |fault: &Fault| match allowed.of(*fault) {
                fewer if fewer < most => counted(lang, fewer, *fault),
                _ => kind(lang, *fault).to_owned(),
            };
            details.push(kinds.iter().map(one).collect::<Vec<_>>().join(sep(lang)));
            total
        }
    };
    if let Some(victims) = &bounds.victims
        && kinds.iter().any(|kind| kind.is_of_a_node())
    {
        let words = Text::new("only {} may fail", "出故障的节点仅限 {}");
        details.push(fill(words.say(lang), &[names(lang, survey, victims)]));
    }
    if let Some(deadline) = survey.deadline() {
        let words = Text::new("ending within the first {}", "在前 {}内结束");
        details.push(fill(words.say(lang), &[span(lang, deadline)]));
    } else if bounds.within < Bounds::outlasting(survey.from.setup()) {
        details.push(fill(
            Text::new("in the first {}", "仅在前 {}内").say(lang),
            &[span(lang, bounds.within)],
        ));
    }
    let words = if details.is_empty() {
        Text::new("under {}", "在 {}下")
    } else {
        Text::new("under {} ({})", "在 {}（{}）下")
    };
    words.say(lang).replacen("{}", &what, 1).replacen(
        "{}",
        &details.join(Text::new("; ", "；").say(lang)),
        1,
    )
}

/// Formats a number of runs, such as `1 run` or `1,200 runs`.
pub fn counted_runs(lang: Lang, runs: u64) -> String {
    let words = if runs == 1 {
        Text::new("{} run", "{} 次运行")
    } else {
        Text::new("{} runs", "{} 次运行")
    };
    fill(words.say(lang), &[with_commas(runs)])
}

/// Says that no run broke one of `laws`, such as `No breach of “An order is charged once” found`.
pub fn no_breach_of(lang: Lang, laws: &[Law]) -> String {
    let judged = laws.iter().filter(|law| **law != Law::EVERY_LINE_IS_SIMULATED || laws.len() == 1);
    let titles: Vec<String> = judged.map(|law| quoted(lang, law.title.say(lang))).collect();
    let words = Text::new("No breach of {} found", "没有发现违反{}的情况");
    fill(words.say(lang), &[titles.join(sep(lang))])
}

/// Summarises random runs that were judged by `laws`. `law` is the one that the last run broke, if any.
pub fn random_headline(lang: Lang, runs: u64, laws: &[Law], law: Option<Law>) -> String {
    if law == Some(Law::EVERY_LINE_IS_SIMULATED) {
        let words = Text::new(
            "Cannot tell: random run {} meets a line that is not simulated.",
            "无法判断：第 {} 次随机运行遇到了无法模拟的行。",
        );
        return fill(words.say(lang), &[with_commas(runs)]);
    }
    let Some(law) = law else {
        let words = Text::new("{0} in {1}. That is no proof.", "{1}都{0}。但这不是证明。");
        return fill(words.say(lang), &[no_breach_of(lang, laws), counted_runs(lang, runs)]);
    };
    let words =
        Text::new("Not safe: random run {} breaks {}.", "不安全：第 {} 次随机运行违反了{}。");
    fill(words.say(lang), &[with_commas(runs), quoted(lang, law.title.say(lang))])
}

/// Describes the random runs within these bounds.
pub fn random_bounds(lang: Lang, bounds: &Bounds, seed: u64) -> String {
    let most = if let Way::Timed { faults } = bounds.way { faults } else { 0 };
    let kinds: Vec<&str> = bounds.faults.kinds().map(|fault| kind(lang, fault)).collect();
    let words = Text::new(
        "Each run had up to {} faults ({}). The seed was {}.",
        "每次运行最多 {} 个故障（{}）。种子是 {}。",
    );
    fill(words.say(lang), &[most.to_string(), kinds.join(sep(lang)), seed.to_string()])
}

fn names(lang: Lang, survey: &SearchPlan, nodes: &[NodeId]) -> String {
    let all = spoken_names(lang, survey.from.world());
    nodes.iter().map(|id| all[id.index()].as_str()).collect::<Vec<_>>().join(sep(lang))
}
