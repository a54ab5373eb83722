//! Words for Fix it: the goal, the attack, and the answer about a fix.

use faultline_arenas::ledger::Law;
use faultline_arenas::{cache, wallet};
use faultline_checker::Why;
use faultline_kernel::Action;

use super::explore::{faults, not_tried, quoted, reason, sep, with_commas};
use super::narrate::{
    list, setting, shown_name, shown_names, span, spoken_names, subject, suggestion,
};
use super::survey::counted_runs;
use super::text::fill;
use super::{Lang, Text, grid, say};
use crate::catalog::Setup;
use crate::explore::{Bounds, Fault, Faults, Way};
use crate::fix::{Breach, Conclusion, Doubt, Ruling, allowed};
use crate::replay::fault::fault_of;
use crate::replay::interference;
use crate::script::fix_it::{AllowedFaults, Expected, Fix, FixIt};

pub const UNDECIDED: Text = Text::new("Not decided.", "尚无结论。");
pub const UNREADABLE: Text = Text::new(
    "The lesson or the fix could not be read. Please reload the page.",
    "无法读取课程或修复方案，请重新加载页面。",
);
pub const MOMENT_IS_GONE: Text = Text::new(
    "With this fix, the moment for the lesson’s fault never comes.",
    "这样修改后，本课故障的触发时机不再出现。",
);

fn joined(lang: Lang, sentences: &[String]) -> String {
    sentences.join(Text::new(" ", "").say(lang))
}

/// States the goal in the author's words, or else as its law: `Alice pays once.`
pub fn goal(lang: Lang, fix_it: &FixIt) -> String {
    match fix_it.goal.text.say(lang) {
        "" => say(lang, "{}.", "{}。", &[fix_it.goal.law.title.say(lang)]),
        text => text.to_owned(),
    }
}

/// Describes the result that the lesson's author expects of a fix, and why. The speaker's notes and the hand-out use
/// this text, because no search runs there.
pub fn foretold(lang: Lang, fix_it: &FixIt, fix: &Fix) -> String {
    let answer = match fix.expected {
        None => Text::new("", ""),
        Some(Expected::Fails) => Text::new("Fails on the same run. ", "重放本课仍然出错。"),
        Some(Expected::Broken) => Text::new("Breaks on another run. ", "注入故障后会出错。"),
        Some(Expected::Remains) if fix_it.goal.law.costs_only_time() => Text::new(
            "Goal met, though some faults may still mean waiting. Another problem remains. ",
            "目标达成，但有些故障下仍可能要等待，而且还有隐患。",
        ),
        Some(Expected::Holds) if fix_it.goal.law.costs_only_time() => Text::new(
            "Goal met, though some faults may still mean waiting. ",
            "目标达成，但有些故障下仍可能要等待。",
        ),
        Some(Expected::Remains) => {
            Text::new("Goal met. Another problem remains. ", "目标达成，但还有别的隐患。")
        }
        Some(Expected::Holds) => Text::new("Goal met. ", "目标达成。"),
    };
    [answer.say(lang), fix.because.say(lang)].concat()
}

/// States the faults allowed: `The search may use 1 fault (crash, pause).`
pub fn attack(lang: Lang, setup: &Setup, fix_it: &FixIt, harder: bool) -> String {
    let (mut allowed, world) = (allowed(fix_it, harder), fix_it.attack.setup(setup).open());
    for victim in &mut allowed.victims {
        *victim = shown_name(lang, &world, victim);
    }
    let mut said = vec![match allowed.most {
        0 => say(
            lang,
            "The search uses no faults, only the order of events.",
            "搜索不注入故障，只改变事件的顺序。",
            &[],
        ),
        _ => say(lang, "The search may use {}.", "搜索最多注入 {}。", &[&budget(lang, &allowed)]),
    }];
    if !allowed.victims.is_empty() {
        said.push(say(
            lang,
            "The machines that a fix adds can fail, too.",
            "新增的机器也可能出故障。",
            &[],
        ));
    }
    if fix_it.attack.blocking {
        said.push(say(
            lang,
            "A crashed machine stays down, unless the fix restarts it.",
            "崩溃的机器不会自己恢复，除非方案让它重启。",
            &[],
        ));
    }
    said.extend(fix_it.attack.after.map(|steps| opening(lang, steps as usize)));
    joined(lang, &said)
}

fn opening(lang: Lang, steps: usize) -> String {
    say(
        lang,
        "The search begins after step {} of the lesson’s run.",
        "搜索从本课运行的第 {} 步之后开始。",
        &[&steps.to_string()],
    )
}

/// Counts and names faults: `1 fault (crash or pause of worker-a; lost message)`.
fn budget(lang: Lang, AllowedFaults { most, kinds, victims }: &AllowedFaults) -> String {
    let named = |of_nodes: bool| {
        let kinds = kinds.iter().filter(|kind| kind.is_of_a_node() == of_nodes);
        kinds.map(|kind| noun(*kind).say(lang)).collect::<Vec<_>>()
    };
    let (of_nodes, mut all) = (named(true), named(false));
    let of_victims;
    if victims.is_empty() || of_nodes.is_empty() {
        all = [of_nodes, all].concat();
    } else {
        let [kinds, victims] = [
            of_nodes.join(Text::new(" or ", "或").say(lang)),
            victims
                .iter()
                .cloned()
                .reduce(|one, next| say(lang, "{} or {}", "{} 或 {}", &[&one, &next]))
                .unwrap_or_default(),
        ];
        of_victims = say(lang, "{0} of {1}", "{1}{0}", &[&kinds, &subject(lang, &victims)]);
        all.push(&of_victims);
    }
    if all.len() == Fault::ALL.len() {
        all =
            vec![Text::new("any kind, wrong clocks included", "任意类型，包括时钟不准").say(lang)];
    }
    let en = if *most == 1 { "{} fault ({})" } else { "{} faults ({})" };
    say(lang, en, "{} 个故障（{}）", &[&most.to_string(), &all.join(sep(lang))])
}

const fn noun(fault: Fault) -> Text {
    match fault {
        Fault::Crash => Text::new("crash", "崩溃"),
        Fault::Pause => Text::new("pause", "暂停"),
        Fault::Cut => Text::new("cut link", "网络中断"),
        Fault::Drop => Text::new("lost message", "消息丢失"),
        Fault::Duplicate => Text::new("duplicate", "消息重复"),
        Fault::Delay => Text::new("delay", "消息延迟"),
        Fault::Jump => Text::new("clock jump", "时钟跳变"),
        Fault::Skew => Text::new("clock drift", "时钟漂移"),
    }
}

/// Names the faults of a search: `with up to 1 fault (crash)`.
fn under(lang: Lang, ruling: &Ruling, bounds: &Bounds) -> String {
    match bounds.way {
        Way::Timed { faults: most @ 1.. } => {
            let names = shown_names(lang, &ruling.world);
            let victims = bounds.victims.iter().flatten().map(|node| names[node.index()].clone());
            let allowed = AllowedFaults {
                most,
                kinds: bounds.faults.kinds().collect(),
                victims: victims.collect(),
            };
            let (budget, crashes) = (budget(lang, &allowed), bounds.faults.of(Fault::Crash));
            if (1..most).contains(&crashes) {
                let (en, zh) =
                    ("with up to {}, at most {} of them a crash", "最多 {}且崩溃不超过 {} 次");
                say(lang, en, zh, &[&budget, &crashes.to_string()])
            } else {
                say(lang, "with up to {}", "最多 {}", &[&budget])
            }
        }
        _ => say(lang, "without faults", "没有故障", &[]),
    }
}

pub fn progress(lang: Lang, states: u64) -> String {
    say(
        lang,
        "Attacking: {} states so far.",
        "正在攻击：已搜索 {} 个状态。",
        &[&with_commas(states)],
    )
}

/// Gives the answer in one sentence: `Breaks on another run: order charged twice.`
pub fn headline(lang: Lang, ruling: &Ruling) -> String {
    let words = match ruling.conclusion {
        Conclusion::Fails(_) => Text::new("Fails on the same run: {}.", "重放本课仍然出错：{}。"),
        Conclusion::NeverEnds => {
            Text::new("Fails: the same run never ends.", "同样的运行停不下来。")
        }
        Conclusion::PaysNobody => Text::new("Fails: nobody is paid.", "一笔付款都没有成功。"),
        Conclusion::Broken(_) => Text::new("Breaks on another run: {}.", "搜索找到反例：{}。"),
        Conclusion::Remains { .. } | Conclusion::Holds => Text::new("Goal met.", "目标达成。"),
        Conclusion::Undecided(_) => UNDECIDED,
    };
    words.say(lang).replace("{}", ruling.breach().map_or("", |breach| breach.law.breach.say(lang)))
}

/// Names a law that breaks although the goal is met: `What remains: two holders.`
pub fn remains(lang: Lang, what: &str) -> String {
    say(lang, "What remains: {}.", "仍有隐患：{}。", &[what])
}

/// Returns the line that shows a fix's automatic restart in its diff, if the fix has one.
pub fn restart(lang: Lang, fix: &Fix) -> Option<String> {
    let after = span(lang, fix.restart()?);
    Some(say(lang, "A crashed machine restarts after {}", "崩溃的机器在 {}后自动重启", &[&after]))
}

/// Describes the faults that break the fix, or the faults under which its goal holds.
pub fn sentence(lang: Lang, ruling: &Ruling) -> String {
    let mut said = vec![match &ruling.conclusion {
        Conclusion::Fails(breach) if breach.faults == Faults::NONE => {
            say(lang, "No fault is needed.", "不需要任何故障。", &[])
        }
        Conclusion::Fails(_) => {
            say(lang, "The same fault does it again.", "本课的故障就足以触发。", &[])
        }
        Conclusion::NeverEnds => say(
            lang,
            "The machines are still busy after thousands of steps.",
            "几千步之后，各台机器仍在忙个不停。",
            &[],
        ),
        Conclusion::PaysNobody => say(
            lang,
            "No law breaks, but no payment goes through, even without faults.",
            "没有违反不变量，但即使没有故障，付款也不会成功。",
            &[],
        ),
        Conclusion::Broken(breach) if breach.faults == Faults::NONE => say(
            lang,
            "The lesson’s run passes, but another one fails, without any fault.",
            "本课的运行能通过，但另一种运行不需要故障就会出错。",
            &[],
        ),
        Conclusion::Broken(breach) => say(
            lang,
            "It survives the lesson’s run, but not this: {}.",
            "本课的故障扛住了，但换一种就不行：{}。",
            &[&cause(lang, breach)],
        ),
        Conclusion::Remains { breach, .. } => {
            let what = [breach.law.breach.say(lang), &cause(lang, breach)];
            remains(lang, &say(lang, "{} ({})", "{}（{}）", &what))
        }
        Conclusion::Holds if is_goal_spared(ruling) => say(
            lang,
            "It finishes {}; with more it may get stuck, but no money is lost.",
            "{}时都能完成；故障更多时可能卡住，但钱不会出错。",
            &[&settled_under(lang, ruling)],
        ),
        Conclusion::Holds => held(lang, ruling),
        Conclusion::Undecided(doubt) => undecided(lang, doubt),
    }];
    if let Some(breach) =
        ruling.breach().filter(|breach| breach.law == Law::NO_NEVER_QUERY_FINDS_A_ROW)
    {
        let run = breach.script.play().timeline;
        let names = list(lang, &wallet::found(run.world().world()).cloned().collect::<Vec<_>>());
        said.push(say(lang, "The tables show: {}.", "表里出现了：{}。", &[&names]));
    }
    if let Some(Breach { law, script, .. }) = ruling.breach()
        && *law == Law::THE_CACHE_CATCHES_UP
        && script.setup.settings.offers(cache::EXPTIME.name)
        && script.setup.settings.count_of(&cache::EXPTIME) > 0
    {
        said.push(say(
            lang,
            "The old balance stays until it expires.",
            "旧余额会一直留到缓存过期。",
            &[],
        ));
    }
    joined(lang, &said)
}

/// Tells whether the goal was checked under only some of the attack's faults.
fn is_goal_spared(ruling: &Ruling) -> bool {
    let named = |bounds: &Bounds| under(Lang::En, ruling, bounds);
    ruling.goal.costs_only_time()
        && ruling.end_bounds.iter().all(|bounds| named(bounds) != named(&ruling.bounds))
}

/// Names the faults of a breach's run: `pause worker-a for 61 s`.
pub fn cause(lang: Lang, breach: &Breach) -> String {
    let mut run = breach.script.play().timeline;
    let mut made = interference::list(&run, run.len());
    // A message that is delivered by hand cuts its delay short, so the delay's length would be untrue.
    let is_hurried = made.iter().any(|one| matches!(one.action(), Some(Action::Deliver(_))));
    made.retain(|one| one.action().and_then(fault_of).is_some());
    // No message is under way at step 0, so `suggestion` cannot mistake another message for the one that a fault hit.
    run.seek(0);
    match made.len() {
        _ if breach.faults == Faults::NONE => say(lang, "without any fault", "不需要任何故障", &[]),
        1..=2 => {
            let names = spoken_names(lang, run.world());
            let each = made.iter().map(|fault| match fault.action() {
                Some(Action::Delay(at, _)) if is_hurried => {
                    let ends = [at.from, at.to].map(|node| names[node.index()].as_str());
                    say(lang, "delay a message from {} to {}", "延迟 {} 发给 {} 的一条消息", &ends)
                }
                _ => suggestion(lang, &run, fault),
            });
            each.collect::<Vec<_>>().join(Text::new("; ", "；").say(lang))
        }
        _ => faults(lang, breach.faults),
    }
}

/// Says under which faults the goal is reached.
fn held(lang: Lang, ruling: &Ruling) -> String {
    if ruling.goal.costs_only_time() {
        return settled(lang, ruling);
    }
    let (goal, under) =
        (quoted(lang, ruling.goal.title.say(lang)), under(lang, ruling, &ruling.bounds));
    let words = if ruling.goal.is_of_the_end {
        Text::new("No payment is lost for good {1}.", "{1}时，没有付款会永久丢失。")
    } else {
        Text::new("{0} holds {1}.", "{1}时，{0}始终成立。")
    };
    fill(words.say(lang), &[goal, under])
}

fn settled(lang: Lang, ruling: &Ruling) -> String {
    say(
        lang,
        "Every payment is settled {}.",
        "{}时，每笔付款都有结果。",
        &[&settled_under(lang, ruling)],
    )
}

/// Names the faults under which payments had to finish.
fn settled_under(lang: Lang, ruling: &Ruling) -> String {
    let each: Vec<String> =
        ruling.end_bounds.iter().map(|bounds| under(lang, ruling, bounds)).collect();
    each.join(Text::new(", or ", "或").say(lang))
}

fn undecided(lang: Lang, doubt: &Doubt) -> String {
    match doubt {
        Doubt::Unfinished(Why::Memory) => say(
            lang,
            "The search stopped at its memory limit. Try a fix with fewer steps or less data.",
            "搜索达到内存上限，已停止。请换一个步骤或数据更少的修复方案。",
            &[],
        ),
        Doubt::Unfinished(why) => {
            say(lang, "The search did not finish: {}.", "没有搜完：{}。", &[reason(*why).say(lang)])
        }
        Doubt::Python(gap) if gap.line > 0 => say(
            lang,
            "Line {} cannot be simulated: {}",
            "第 {} 行无法模拟：{}",
            &[&gap.line.to_string(), &gap.error],
        ),
        Doubt::Python(gap) => {
            say(lang, "The program cannot be simulated: {}", "程序无法模拟：{}", &[&gap.error])
        }
        Doubt::Sql(verdict) => grid::reason(lang, verdict).unwrap_or_default(),
        Doubt::NotSimulated => {
            say(lang, "A part of the program is not simulated.", "程序有一部分无法模拟。", &[])
        }
        Doubt::OtherTest => say(
            lang,
            "Keep the lesson’s “run” and “never” lines. Called one at a time, your SQL must pay and decline as the lesson’s does.",
            "请保留本课的 run 和 never 部分。逐个调用时，你的 SQL 付款和拒绝的结果必须与本课一致。",
            &[],
        ),
    }
}

/// Describes how far the search went and what it left out. Returns an empty string unless the fix works or the search
/// broke it.
pub fn bounds(lang: Lang, ruling: &Ruling) -> String {
    let mut said = Vec::new();
    if ruling.grade().works() {
        said.push(match ruling.conclusion {
            Conclusion::Holds if ruling.further.is_empty() => say(
                lang,
                "No law on money breaks under this attack.",
                "在这次攻击下，资金方面的不变量都成立。",
                &[],
            ),
            Conclusion::Holds => String::new(),
            _ => held(lang, ruling),
        });
        said.retain(|sentence| !sentence.is_empty());
        if !ruling.goal.costs_only_time() && !ruling.end_bounds.is_empty() {
            said.push(settled(lang, ruling));
        }
        if ruling.is_widened {
            said.push(say(
                lang,
                "It also faced one fault of each other kind, a second click where there is one, and its listed workloads.",
                "另外还检验了其他类型的单个故障、重复点击（如果有），以及为它列出的负载。",
                &[],
            ));
        }
        said.extend(not_tried(lang, &ruling.faults_left_out()));
        said.push(say(
            lang,
            "{} states searched.",
            "共搜索 {} 个状态。",
            &[&with_commas(ruling.states)],
        ));
        if ruling.bounds.faults != Faults::NONE {
            said.push(say(
                lang,
                "Faults begin within {}.",
                "故障发生在前 {}内。",
                &[&span(lang, ruling.bounds.within)],
            ));
        }
        if ruling.cut_off > 0 {
            said.push(say(
                lang,
                "Limits cut off {}.",
                "有 {}因达到上限而没有搜完。",
                &[&counted_runs(lang, ruling.cut_off)],
            ));
        }
        said.extend((ruling.opening > 0).then(|| opening(lang, ruling.opening)));
    } else if !matches!(ruling.conclusion, Conclusion::Broken(_)) {
        return String::new();
    }
    if ruling.grade().works() {
        said.extend(ruling.assumptions.iter().map(|assumption| assumption.say(lang).to_owned()));
    }
    let is_searched = ruling.grade().works() || matches!(ruling.conclusion, Conclusion::Broken(_));
    if is_searched && ruling.corrects_mistakes {
        said.push(say(
            lang,
            "The attack ran with the other mistakes corrected.",
            "这次攻击是在其他问题都已修复的前提下进行的。",
            &[],
        ));
    }
    if is_searched && !ruling.workload.is_empty() {
        let settings: Vec<String> =
            ruling.workload.iter().map(|changed| quoted(lang, &setting(lang, changed))).collect();
        said.push(say(
            lang,
            "The search also set {}.",
            "搜索时另外设置了{}。",
            &[&settings.join(sep(lang))],
        ));
    }
    if ruling.misses_a_fault {
        said.push(MOMENT_IS_GONE.say(lang).into());
    }
    joined(lang, &said)
}
