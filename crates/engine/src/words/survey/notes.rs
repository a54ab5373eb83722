//! The notes below a survey's table, a sentence or two each: the workload, the bounds, and what was left out.

use faultline_arenas::settings::{Setting, Value};
use faultline_checker::Why;
use faultline_kernel::text::fill;

use super::{counted_runs, is_known};
use crate::catalog::Setup;
use crate::explore::{
    Bounds, CutOff, Mistake, Outcome, Purpose, Question, SearchPlan, Timeouts, Way,
};
use crate::words::explore::{happened, kind, left_out, sep, with_commas};
use crate::words::narrate::{shown_names, span};
use crate::words::{Lang, Text};

const CLICKS_TWICE: Text = Text::new(
    "The customer clicks twice. The second click is the last request.",
    "用户点了两次，第二次点击就是最后一个请求。",
);

pub(crate) fn notes(lang: Lang, survey: &SearchPlan) -> Vec<String> {
    if survey.answer().is_none() {
        return Vec::new();
    }
    let bounds = &survey.question.bounds;
    let mut notes = mistakes(lang, survey);
    let assumptions = survey.from.setup().assumptions();
    notes.extend(assumptions.iter().map(|assumption| assumption.say(lang).to_owned()));
    notes.extend(cut_short(lang, survey));
    if survey.outages().any(|(_, finding)| !finding.is_loss() && finding.is_given_up()) {
        let given_up = Text::new(
            "In a long outage the customer’s request is given up. A person must then check whether it went through.",
            "宕机时间一长，用户的请求就会被放弃，之后需要人工核实它是否已经执行。",
        );
        notes.push(given_up.say(lang).to_owned());
    }
    let held = survey.findings.iter().filter(|it| it.answer.outcome == Outcome::Holds);
    let held =
        held.filter(|it| !matches!(it.part.purpose, Purpose::Outage { .. } | Purpose::Alone(_)));
    notes.extend(cut_off(lang, held.map(|it| it.cut_off).collect()));
    notes.extend(survey.from.awaits_second_click().then(|| CLICKS_TWICE.say(lang).to_owned()));
    notes.extend(faults(lang, survey));
    notes.extend(deadline(lang, survey));
    if survey
        .findings
        .iter()
        .any(|it| it.part.purpose == Purpose::Asked && it.part.question.bounds != *bounds)
    {
        let in_the_end = Text::new(
            "Pauses, cuts and slow wires may last for ever, so settlement is not checked under them.",
            "暂停、网络中断和链路变慢可能永不结束，所以不在这些故障下检查最终是否有结果。",
        );
        notes.push(in_the_end.say(lang).to_owned());
    }
    notes.push(left_out(
        lang,
        &shown_names(lang, survey.from.world()),
        bounds,
        &survey.question.laws,
    ));
    notes.retain(|note| !note.is_empty());
    notes
}

/// Counts the states of all searches and, if every law holds, what happened in them.
pub(crate) fn counts(lang: Lang, survey: &SearchPlan) -> Vec<String> {
    let Some(answer) = survey.answer() else { return Vec::new() };
    let states = survey.findings.iter().map(|it| it.answer.progress.statistics.distinct).sum();
    let words = Text::new("{} states were searched.", "搜索了 {} 个状态。");
    let mut counts = vec![fill(words.say(lang), &[with_commas(states)])];
    if answer.outcome == Outcome::Holds {
        counts.push(happened(lang, &answer.happened));
    }
    counts.retain(|count| !count.is_empty());
    counts
}

/// Explains each known mistake in `setup`, for use when the search has not exposed it.
pub fn known_mistakes(lang: Lang, setup: &Setup) -> Vec<String> {
    let explain = |mistake: Mistake| match mistake.setting {
        Some(setting @ Setting { value: Value::Choice(choice), .. }) => {
            if let Some(other) = setup.settings.making_up_for(setting) {
                let words = Text::new("“{}” makes up for “{}”.", "“{}”弥补了“{}”的缺陷。");
                return fill(words.say(lang), &[other.to_string(), setting.to_string()]);
            }
            let (words, subject) = if mistake.breaks_a_law {
                (Text::new("{}. {}", "{}。{}"), is_known(lang, mistake))
            } else {
                (
                    Text::new(
                        "“{}” breaks no law, but costs time or messages. {}",
                        "“{}”不违反不变量，但有代价。{}",
                    ),
                    setting.to_string(),
                )
            };
            fill(words.say(lang), &[&subject, choice.gloss.say(lang)])
        }
        _ => setup.entry.gloss.say(lang).to_owned(),
    };
    Mistake::all_in(setup).map(explain).collect()
}

/// Describes the workload that the search chose to expose a mistake. Without a breach, explains the known mistakes.
fn mistakes(lang: Lang, survey: &SearchPlan) -> Vec<String> {
    let Some((finding, _)) = survey.breaches().next() else {
        return known_mistakes(lang, survey.from.setup());
    };
    let Purpose::Mistake(mistake) = finding.part.purpose else { return Vec::new() };
    let own = survey.from.setup().settings.changed();
    let added =
        finding.part.from.setup().settings.changed().into_iter().filter(|it| !own.contains(it));
    let mut took: Vec<String> = added.map(|it| format!("{}={}", it.name, it.value)).collect();
    let faults = finding.part.question.bounds.faults;
    if mistake.workload.is_some_and(|it| !it.opening.is_empty()) {
        took.push(Text::new("an opening with faults", "一段含故障的开局").say(lang).to_owned());
    } else if faults.total() > 0 {
        took.push(crate::words::explore::faults(lang, faults));
    }
    let words = Text::new(
        "The usual search finds nothing, but {}. To show it, the search used: {}.",
        "通常的搜索没有发现问题，但{}。为了暴露它，搜索改用了：{}。",
    );
    vec![fill(words.say(lang), &[is_known(lang, mistake), took.join(sep(lang))])]
}

/// Explains that some laws are undecided because the short search that follows a breach reached its state limit.
fn cut_short(lang: Lang, survey: &SearchPlan) -> Option<String> {
    let short = survey.findings.iter().filter(|finding| {
        finding.part.purpose == Purpose::Rest
            && finding.answer.outcome == Outcome::Unfinished(Why::States)
    });
    let words = Text::new(
        "Once a law is broken, the others get only a short search. The undecided ones may break, too: search for one alone to go further.",
        "发现反例后，其余不变量只做有限的搜索。未有定论的也可能被违反；要继续，请单独搜索其中一条。",
    );
    let mut laws = short.flat_map(|finding| &finding.part.question.laws);
    let is_open = laws.any(|law| survey.breaches().all(|(_, found)| !found.laws.contains(law)));
    is_open.then(|| words.say(lang).to_owned())
}

/// Reports, for each limit, how many runs it cut off over all searches, and the lowest value at which it did so.
fn cut_off(lang: Lang, all: Vec<CutOff>) -> impl Iterator<Item = String> {
    let crowded = Text::new(
        "Not followed to the end: {} in which the messages under way exceeded {}.",
        "没有搜完：{}，在途消息超过了 {} 条。",
    );
    let endless = Text::new(
        "Not followed to the end: {} that still went on {} steps after the last fault.",
        "没有搜完：{}，在最后一个故障之后 {} 步仍未结束。",
    );
    let by_limit: [(Text, Vec<(u64, u32)>); 2] = [
        (crowded, all.iter().map(|it| (it.crowded, it.under_way.into())).collect()),
        (endless, all.iter().map(|it| (it.endless, it.longest)).collect()),
    ];
    by_limit.into_iter().filter_map(move |(words, counts)| {
        let limit = counts.iter().filter(|(runs, _)| *runs > 0).map(|(_, limit)| *limit).min()?;
        let runs = counted_runs(lang, counts.iter().map(|(runs, _)| runs).sum());
        Some(fill(words.say(lang), &[runs, with_commas(limit.into())]))
    })
}

/// States the assumption that faults end, and warns if the customer gives up too early compared with the time-outs.
fn deadline(lang: Lang, survey: &SearchPlan) -> Vec<String> {
    let Some(deadline) = survey.deadline() else { return Vec::new() };
    let assumed = Text::new(
        "Assumed: every fault ends within the first {}, and before a waiting customer’s last retry. Longer outages were not tried.",
        "假设：每个故障都在前 {}内结束，并且早于等待中的用户的最后一次重试。没有尝试更长的故障。",
    );
    let mut notes = vec![fill(assumed.say(lang), &[span(lang, deadline)])];
    let longest = survey.from.setup().longest_timeout();
    if deadline <= longest {
        let too_soon = Text::new(
            "So no fault outlasts the longest time-out, {}. To try that, allow a longer period, or a longer “ask-again”.",
            "因此，没有故障能持续到最长的超时（{}）之后。要测试这种情况，请延长故障时段，或调大“ask-again”。",
        );
        notes.push(fill(too_soon.say(lang), &[span(lang, longest)]));
    }
    let is_impatient = deadline < Bounds::outlasting(survey.from.setup());
    if is_impatient && survey.breaches().any(|(finding, _)| finding.is_given_up()) {
        let too_late = Text::new(
            "The request is given up after the fault has ended. If recovery is only slow, a longer “ask-again” gives it more time.",
            "故障结束之后，请求仍被放弃。如果只是恢复得慢，调大“ask-again”可以留出更多时间。",
        );
        notes.push(too_late.say(lang).to_owned());
    }
    notes
}

/// Says which faults a timed search tried, and when.
fn faults(lang: Lang, survey: &SearchPlan) -> Vec<String> {
    let Question { bounds, laws, .. } = &survey.question;
    let mut notes = Vec::new();
    if bounds.way > (Way::Timed { faults: 0 }) {
        let kinds: Vec<&str> = bounds.faults.kinds().map(|fault| kind(lang, fault)).collect();
        let words = Text::new(
            "Faults tried, at every moment of the first {}: {}.",
            "在前 {}内的每个时刻尝试了：{}。",
        );
        notes.push(fill(words.say(lang), &[span(lang, bounds.within), kinds.join(sep(lang))]));
    }
    if !bounds.judged_under_slow_wire(laws).is_empty() {
        let words = Text::new(
            "A slow wire was also tried, as the only fault. On a TCP connection, only a cut makes messages late.",
            "还尝试了链路变慢，此时没有其他故障。TCP 连接上的消息只会因网络中断而迟到。",
        );
        notes.push(words.say(lang).to_owned());
    }
    if bounds.any_time {
        let words = Text::new(
            "The last request was also tried at every later time, with at most 1 fault.",
            "还尝试了让最后一个请求在之后任意时刻到达，此时最多 1 个故障。",
        );
        notes.push(words.say(lang).to_owned());
    }
    notes
}
