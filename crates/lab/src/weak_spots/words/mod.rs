//! A map of weak spots in words.

pub(super) mod fixes;

use faultline_arenas::ledger::Law;
use faultline_engine::Timeline;
use faultline_engine::catalog::Setup;
use faultline_engine::explain::weak_spots::{
    Baseline, MOST_PLAYED, Reduction, Spot, SpotFault, SpotOutcome, SpotPlan, SpotTarget,
};
use faultline_engine::words::explore::with_commas;
use faultline_engine::words::narrate::{self, span};
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text, say};
use faultline_kernel::{Action, NodeId, Span};

use super::{SpotMap, SpotMark, SpotWindow};

pub use fixes::{attack, fix, fixes_question, row_text};

pub const TITLE: Text = Text::new("Weak spots", "薄弱点");
pub const QUESTION: Text = Text::new("Where would {} hurt?", "{}发生在哪里会出事？");
pub const YOURS: Text = Text::new("yours", "你的故障");
pub const NO_PROOF: Text = Text::new("That is no proof:", "这不是证明：");
const STUCK: Text = Text::new("stuck", "卡住");

pub const LEGEND: [(SpotOutcome, Text); 5] = [
    (SpotOutcome::Harm, Text::new("harm done", "资损或违反不变量")),
    (SpotOutcome::Stuck, STUCK),
    (SpotOutcome::Late, Text::new("slower, or declined", "变慢或被拒绝")),
    (SpotOutcome::NoHarm, Text::new("no harm seen", "未见损害")),
    (SpotOutcome::NotJudged, Text::new("outcome unknown", "结果未知")),
];

/// Names a fault's kind: `a pause`.
pub fn kind(fault: SpotFault) -> Text {
    match fault {
        SpotFault::Pause(_) | SpotFault::PauseForGood => Text::new("a pause", "暂停"),
        SpotFault::CutOff(_) | SpotFault::CutOffForGood => Text::new("a cut-off", "机器断网"),
        SpotFault::DelayedMessage(_) => Text::new("a message delay", "消息延迟"),
        SpotFault::DuplicatedMessage => Text::new("a duplicate", "消息重复"),
        SpotFault::Mine => Text::new("your fault", "你的故障"),
        SpotFault::Crash(_) | SpotFault::CrashForGood => Text::new("a crash", "崩溃"),
        SpotFault::LostMessage => Text::new("a lost message", "消息丢失"),
        SpotFault::SlowWire(_) => Text::new("a slow wire", "链路变慢"),
        SpotFault::SecondRequest => Text::new("a second request", "第二个请求"),
    }
}

/// Names a fault's length: `of 40 s`. Returns `None` if this kind of fault has no length.
pub fn length(lang: Lang, fault: SpotFault) -> Option<String> {
    let text = match fault {
        SpotFault::CrashForGood => return Some(say(lang, "for good", "不再重启", &[])),
        _ if fault.is_for_good() => return Some(say(lang, "for good", "不再恢复", &[])),
        SpotFault::Crash(_) => Text::new("with a restart after {}", "{}后重启"),
        _ => Text::new("of {}", "{}"),
    };
    Some(fill(text.say(lang), &[span(lang, fault.length()?)]))
}

/// Names a fault's kind and length: `a pause of 40 s`.
pub(crate) fn named(lang: Lang, fault: SpotFault) -> String {
    let kind = kind(fault).say(lang);
    length(lang, fault)
        .map_or(kind.into(), |length| say(lang, "{} {}", "{}（{}）", &[kind, &length]))
}

/// Asks a map's question: `Where would a pause of 40 s hurt?`
pub fn question(lang: Lang, fault: SpotFault) -> String {
    fill(QUESTION.say(lang), &[named(lang, fault)])
}

/// Describes the fault at a spot: `Pause worker-a`.
pub fn fault_at(lang: Lang, baseline: &Baseline, fault: SpotFault, spot: Spot) -> String {
    let (run, names) = (&baseline.run, narrate::spoken_names(lang, baseline.run.world()));
    let node = &names[usize::from(spot.node)];
    match (fault, spot.target) {
        (_, SpotTarget::Message(number)) => {
            let line = run.index().messages()[number as usize];
            let sent = || {
                let record = run.record(line.sent as usize)?;
                let label = &record.sent.get(usize::from(line.nth_send?))?.short;
                Some(run.renamed(narrate::phrase(lang, label)))
            };
            let text = match fault {
                SpotFault::LostMessage => {
                    Text::new("Lose “{}” from {} to {}", "丢弃 {1} 发往 {2} 的“{0}”")
                }
                SpotFault::DelayedMessage(_) => {
                    Text::new("Delay “{}” from {} to {}", "延迟 {1} 发往 {2} 的“{0}”")
                }
                SpotFault::DuplicatedMessage => {
                    Text::new("Duplicate “{}” from {} to {}", "重复投递 {1} 发往 {2} 的“{0}”")
                }
                _ => Text::new("Slow {1} → {2}, from “{0}” on", "从“{}”起，让 {} → {} 变慢"),
            };
            fill(
                text.say(lang),
                &[
                    &sent().unwrap_or_else(|| say(lang, "copy", "副本", &[])),
                    node,
                    &names[line.to.index()],
                ],
            )
        }
        (_, SpotTarget::Sending(sends)) => {
            narrate::crash_within(lang, run, spot.after + 1, sends).unwrap_or_default()
        }
        (SpotFault::Mine, _) if let Some(made) = &baseline.taken_out => {
            let mut said = narrate::suggestion(lang, run, made);
            if let Some(initial) = said.get_mut(..1) {
                initial.make_ascii_uppercase();
            }
            said
        }
        (SpotFault::CutOff(_) | SpotFault::CutOffForGood, _) => {
            say(lang, "Cut {} off", "让 {} 断网", &[node])
        }
        (SpotFault::Pause(_) | SpotFault::PauseForGood, _) => {
            say(lang, "Pause {}", "让 {} 暂停", &[node])
        }
        _ if let [Action::Command(nth)] = baseline.actions(fault, spot)[..] => say(
            lang,
            "Request “{}”",
            "请求“{}”",
            &[&run.renamed(narrate::phrase(lang, &run.world().command_label(nth)))],
        ),
        _ => say(lang, "Crash {}", "让 {} 崩溃", &[node]),
    }
}

/// Says how a run ends, and names its harm if it has any.
pub(super) fn ending(
    lang: Lang,
    baseline: &Baseline,
    struck: &Timeline,
    (outcome, law): (SpotOutcome, Option<Law>),
) -> (String, String) {
    let known = struck.broken().first().map(|(law, _)| *law);
    let (news, _) = narrate::news_of_run(lang, struck, law.or(known));
    let breach = law.map(|law| struck.as_it_stands(law).breach.say(lang).to_owned());
    let harm = match outcome {
        SpotOutcome::Stuck => {
            let blocker = narrate::blockers(lang, struck.world()).into_iter().next();
            blocker.or(breach).unwrap_or_else(|| match struck.has_unanswered_customer() {
                true => say(lang, "the customer gets no answer", "用户得不到答复", &[]),
                false => say(lang, "work is left undone", "还有事没做完", &[]),
            })
        }
        _ => breach.unwrap_or_default(),
    };
    let ending = match outcome {
        SpotOutcome::NoHarm | SpotOutcome::Late if known.is_some() => {
            say(lang, "no further harm. {}", "没有新增损害。{}", &[&news])
        }
        SpotOutcome::NoHarm => say(lang, "no harm seen. {}", "未见损害。{}", &[&news]),
        SpotOutcome::Late if baseline.is_declined_in(struck) => {
            say(lang, "declined, but no money is lost. {}", "请求被拒绝，但没有资损。{}", &[&news])
        }
        SpotOutcome::Late => {
            let late = span(lang, baseline.lateness(struck).unwrap_or_default());
            say(lang, "no harm, but {} late. {}", "只是晚了 {}。{}", &[&late, &news])
        }
        SpotOutcome::NotJudged if struck.is_quiet() => say(
            lang,
            "outcome unknown, as it reaches code that is not simulated",
            "结果未知，因为执行到了未模拟的代码",
            &[],
        ),
        SpotOutcome::NotJudged => say(
            lang,
            "outcome unknown, as it still runs after {} steps",
            "结果未知，因为 {} 步之后仍未结束",
            &[&with_commas(struck.len() as u64)],
        ),
        SpotOutcome::Stuck => say(lang, "stuck, and {}", "卡住，{}", &[&harm]),
        SpotOutcome::Harm => news,
    };
    (struck.renamed(ending), struck.renamed(harm))
}

/// Describes a mark: `Pause worker-a after step 5: Order 42 charged twice.`
pub fn mark(lang: Lang, mark: &SpotMark) -> String {
    window(lang, &SpotWindow(vec![mark]))
}

/// Describes a window: `Pause worker-a after steps 4 to 6: Order 42 charged twice.`
pub fn window(lang: Lang, window: &SpotWindow) -> String {
    let (mark, [first, last]) = (
        window.likeliest(),
        [window.first(), window.last()].map(|mark| mark.spot.after.to_string()),
    );
    let text = match mark.spot.target {
        SpotTarget::Lane if first == last => {
            Text::new("{0} after step {2}: {1}.", "第 {2} 步之后{0}：{1}。")
        }
        SpotTarget::Lane => {
            Text::new("{0} after steps {2} to {3}: {1}.", "第 {2} 到 {3} 步之后{0}：{1}。")
        }
        SpotTarget::Sending(_) => Text::new("{0}, in step {4}: {1}.", "第 {4} 步中{0}：{1}。"),
        SpotTarget::Message(_) => Text::new("{}: {}.", "{}：{}。"),
    };
    fill(
        text.say(lang),
        &[&mark.fault, &mark.ending, &first, &last, &(mark.spot.after + 1).to_string()],
    )
}

/// Formats the width of a window, to two or three digits.
pub fn width(lang: Lang, width: Span) -> String {
    match width.as_ms() {
        _ if width.is_zero() => say(lang, "an instant", "一瞬间", &[]),
        ms @ 1_000..100_000 => say(
            lang,
            "{}.{} s",
            "{}.{} 秒",
            &[&((ms + 50) / 1_000).to_string(), &((ms + 50) / 100 % 10).to_string()],
        ),
        ms @ 10.. => span(lang, Span::ms(ms)),
        _ => span(lang, width),
    }
}

/// Formats the width of a window in the first row. A window that is open at the map's last step has no known end.
pub fn width_in(lang: Lang, plan: &SpotPlan, window: &SpotWindow) -> String {
    match window.last().spot.after == *plan.steps.end() {
        true => say(lang, "from here on", "从此以后", &[]),
        false => width(lang, window.width()),
    }
}

/// Says what harm the run does without any fault. Returns `None` if it does none.
pub fn faultless(lang: Lang, plan: &SpotPlan) -> Option<String> {
    let run = plan.faultless.as_deref()?;
    let (ending, _) = ending(lang, &plan.baseline, run, SpotOutcome::harm_of(run)?);
    Some(say(lang, "Without any fault: {}.", "没有任何故障也会出事：{}。", &[&ending]))
}

/// Returns the map's main finding: harm that needs no fault, or else what the marks have found.
pub fn finding(lang: Lang, plan: &SpotPlan, map: &SpotMap) -> String {
    plan.unmapped_harm().and(faultless(lang, plan)).unwrap_or_else(|| marks(lang, plan, map))
}

/// Says what the marks of the run itself have found.
pub fn marks(lang: Lang, plan: &SpotPlan, map: &SpotMap) -> String {
    let Some(row) = map.rows.first().filter(|row| row.is_done()) else {
        return say(lang, "Trying each step…", "正在逐步尝试……", &[]);
    };
    let [runs, open] = [
        row.planned,
        row.marks.iter().filter(|mark| mark.outcome == SpotOutcome::NotJudged).count(),
    ];
    match map.worst_window(plan) {
        Some(worst)
            if plan.role.is_some()
                && plan.fault != SpotFault::SecondRequest
                && map
                    .exposure(plan, 0)
                    .is_some_and(|victim| victim.worst.outcome <= SpotOutcome::Late) =>
        {
            say(
                lang,
                "No harm found at {}. {}",
                "在 {} 上未发现损害。{}",
                &[&victim_names(lang, plan, map).unwrap_or_default(), &window(lang, &worst)],
            )
        }
        Some(worst) => window(lang, &worst),
        None if runs == 0 => say(
            lang,
            "This run has no place for that fault.",
            "这次运行里没有可以放这种故障的位置。",
            &[],
        ),
        None if open == 0 && (plan.faultless.is_some() || plan.baseline.is_harmed()) => say(
            lang,
            "No further harm found in {} runs.",
            "{} 次运行中未发现其他损害。",
            &[&runs.to_string()],
        ),
        None if open > 0 => say(
            lang,
            "No harm found, but the outcome of {} of {} runs is unknown.",
            "未发现损害，但 {1} 次运行中有 {0} 次结果未知。",
            &[&open.to_string(), &runs.to_string()],
        ),
        None if plan.is_cured
            && map.exposure(plan, 1).is_some_and(|bare| bare.worst.outcome.hurts()) =>
        {
            let cure = narrate::list(
                lang,
                &differences(lang, plan.baseline.run.setup(), &plan.fixes[0].setup),
            );
            say(
                lang,
                "No harm found in {} runs, thanks to “{}”.",
                "{} 次运行中未发现损害，靠的是“{}”。",
                &[&runs.to_string(), &cure],
            )
        }
        None => {
            say(lang, "No harm found in {} runs.", "{} 次运行中未发现损害。", &[&runs.to_string()])
        }
    }
}

/// Describes how the mapped run differs from a run without faults, and from the user's run.
pub fn premise(lang: Lang, plan: &SpotPlan) -> String {
    let baseline = &plan.baseline;
    let is_moved =
        baseline.mine.as_ref().is_some_and(|mine| mine.fault.kind() == plan.fault.kind());
    let reduction = match baseline.lacks {
        Reduction::Nothing if baseline.has_faults() && !baseline.is_harmed() => Some(Text::new(
            "The run’s own faults do no harm, so this is for one more.",
            "这次运行已有的故障没有造成损害，所以这里试的是再加一个。",
        )),
        Reduction::Nothing => None,
        Reduction::Faults if is_moved => Some(Text::new(
            "Your fault is tried at other places, too.",
            "这里把你的故障也放到了其他位置。",
        )),
        Reduction::Faults => {
            Some(Text::new("This takes the place of your own fault.", "这里用它取代了你的故障。"))
        }
        Reduction::LaterRequests if plan.faultless.is_some() && plan.unmapped_harm().is_none() => {
            Some(Text::new("This race needs no fault.", "这个竞态不需要任何故障。"))
        }
        Reduction::LaterRequests => Some(Text::new(
            "The later request is taken out of the run.",
            "这里从运行中拿掉了后面的请求。",
        )),
    };
    let others = (baseline.lacks != Reduction::Nothing && baseline.has_faults())
        .then_some(Text::new("Your other faults stay.", "你的其他故障保持不变。"));
    let further = baseline.is_harmed().then_some(Text::new(
        "The run goes wrong anyway, so only further harm is marked.",
        "这次运行本来就会出事，所以只标出新增的损害。",
    ));
    let mut sentences: Vec<String> = [reduction, others, further]
        .into_iter()
        .flatten()
        .map(|text| text.say(lang).into())
        .collect();
    if !plan.is_whole() {
        let steps = [*plan.steps.start(), *plan.steps.end(), baseline.run.len()]
            .map(|step| step.to_string());
        sentences.push(fill(
            Text::new("Steps {} to {} of {}.", "第 {} 到 {} 步，共 {} 步。").say(lang),
            &steps,
        ));
    }
    sentences.join(Text::new(" ", "").say(lang))
}

/// Says what was tried.
pub fn method(lang: Lang, fault: SpotFault) -> String {
    let tried = match fault {
        SpotFault::CutOff(_) | SpotFault::CutOffForGood => {
            Text::new("One server cut off after each step", "每一步之后让一台服务器断网")
        }
        SpotFault::DelayedMessage(_) => {
            Text::new("Each message delayed once", "每条消息各延迟一次")
        }
        SpotFault::DuplicatedMessage => {
            Text::new("Each message duplicated once", "每条消息各重复一次")
        }
        SpotFault::Mine => Text::new("Your own fault after each step", "把你的故障放到每一步之后"),
        SpotFault::Pause(_) | SpotFault::PauseForGood => {
            Text::new("One pause of a server after each step", "每一步之后让一台服务器暂停")
        }
        SpotFault::Crash(_) | SpotFault::CrashForGood => Text::new(
            "One crash of a server after each step and between its sends",
            "每一步之后、两次发送之间让一台服务器崩溃",
        ),
        SpotFault::LostMessage => Text::new("Each message lost once", "每条消息各丢一次"),
        SpotFault::SlowWire(_) => {
            Text::new("One slow wire from each message on", "从每条消息起让它的链路变慢")
        }
        SpotFault::SecondRequest => {
            Text::new("One more request after each step", "每一步之后再发一个请求")
        }
    };
    say(
        lang,
        "{}, then up to {} steps.",
        "{}，之后最多再运行 {} 步。",
        &[tried.say(lang), &with_commas(MOST_PLAYED as u64)],
    )
}

/// Names the machines on which the fixes are compared.
fn victim_names(lang: Lang, plan: &SpotPlan, map: &SpotMap) -> Option<String> {
    let (run, machines) = (&plan.baseline.run, plan.baseline.run.world().machines());
    let (victim, names) = (NodeId(map.victim?), narrate::spoken_names(lang, run.world()));
    let is_one = |node: &NodeId| {
        *node == victim
            || machines[node.index()] == machines[victim.index()] && run.index().takes_part(*node)
    };
    let names: Vec<_> = run
        .world()
        .world()
        .node_ids()
        .filter(is_one)
        .map(|node| names[node.index()].clone())
        .collect();
    Some(narrate::list(lang, &names))
}

/// Describes the fault and the machines with which the fixes are tested.
pub fn victims(lang: Lang, plan: &SpotPlan, map: &SpotMap) -> Option<String> {
    let text = match plan.fault {
        _ if plan.unmapped_harm().is_some() => {
            return Some(say(lang, "The same run without faults", "同样的运行，不加故障", &[]));
        }
        SpotFault::Mine => Text::new("The same fault", "同样的故障"),
        SpotFault::SecondRequest => Text::new("The same request", "同样的请求"),
        fault if fault.hits_messages() => Text::new("The messages of {}", "{} 收发的消息"),
        _ => Text::new("The same fault on {}", "同样的故障发生在 {}"),
    };
    Some(fill(text.say(lang), &[victim_names(lang, plan, map)?]))
}

/// Names a protocol with the settings that are not its defaults.
pub fn subject(lang: Lang, setup: &Setup) -> String {
    let title = narrate::protocol_title(lang, setup.entry.arena, setup.entry.id).to_owned();
    [vec![title], differences(lang, setup, &Setup::of(setup.entry))].concat().join(" · ")
}

pub fn differences(lang: Lang, setup: &Setup, other: &Setup) -> Vec<String> {
    if !std::ptr::eq(setup.entry, other.entry) {
        return vec![narrate::protocol_title(lang, setup.entry.arena, setup.entry.id).into()];
    }
    let changed = setup
        .settings
        .iter()
        .filter(|setting| other.settings.get(setting.name) != Some(setting.value));
    changed.map(|setting| narrate::setting(lang, &setting)).collect()
}
