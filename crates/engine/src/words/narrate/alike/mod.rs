//! Sentences about the runs that one machine cannot tell apart.

#[cfg(test)]
mod tests;

use faultline_arenas::ledger::{Cents, Settlement};
use faultline_arenas::simulation::Health;
use faultline_arenas::weakness::SpotFault;
use faultline_kernel::text::fill;
use faultline_kernel::{Action, NodeId};

use super::faults::fault_clause;
use super::fragments::{name, quoted, sentence, span, subject};
use super::labels::phrase;
use super::money::{news_of_run, payment_outcome, request_name, times};
use super::names::spoken_names;
use crate::explain::alike::facts::{Difference, Fact};
use crate::explain::alike::{Alike, Change, OtherRun};
use crate::words::{Lang, Text, say};
use crate::{RunFault, Timeline};

/// Returns the two sentences above the user's run: its fault, and what holds in it but not in the others.
pub fn own_caption(lang: Lang, alike: &Alike) -> (String, String) {
    let fault = match alike.fault {
        Some(step) => fault(lang, &alike.own, step, false),
        None if alike.differs_later() => no_fault(lang, true),
        None => no_fault(lang, false),
    };
    if alike.differs_later() {
        return (fault, ending(lang, &alike.own));
    }
    let mut facts: Vec<String> = Vec::new();
    for difference in alike.others.iter().filter_map(|other| other.difference.as_ref()) {
        facts.push(fact(lang, &alike.own, difference, difference.own));
    }
    facts.dedup();
    (fault, facts.join(Text::new(" ", "").say(lang)))
}

/// Returns the two sentences above another run: its fault, and the fact in which it differs.
pub fn other_caption(lang: Lang, alike: &Alike, other: &OtherRun) -> (String, String) {
    // "Next" says enough of a fault that comes after the user's.
    let is_beside = |own: usize| !alike.differs_later() || own > alike.own.position();
    let is_further = other.change == Change::Joined && alike.fault.is_some_and(is_beside);
    let fault = match other.fault {
        Some(step) => fault(lang, &other.run, step, is_further),
        None if alike.differs_later() => no_fault(lang, true),
        None if RunFault::all(&other.run).is_empty() => no_fault(lang, false),
        None => say(lang, "Your last fault has not happened.", "你的最后一个故障没有发生。", &[]),
    };
    match &other.difference {
        Some(difference) => (fault, fact(lang, &other.run, difference, difference.other)),
        None => (fault, ending(lang, &other.run)),
    }
}

/// Says what was tried, and that there may be more.
pub fn tried(lang: Lang, alike: &Alike) -> String {
    if alike.tried == 0 {
        return String::new();
    }
    let how = match alike.fault.filter(|step| *step <= alike.own.position()) {
        Some(_) => Text::new(
            "Tried {} runs{}, with your last fault taken away, replaced, or joined by another.",
            "尝试了 {} 次运行{}：去掉、替换你的最后一个故障，或再加一个。",
        ),
        None => Text::new(
            "Tried {} runs{}, each with one crash, cut, or lost or late message.",
            "尝试了 {} 次运行{}，每次加入一个故障：崩溃、断网、消息丢失或延迟。",
        ),
    };
    let from = match alike.first_tried {
        0 => String::new(),
        step => say(lang, " from step {} on", "（从第 {} 步起）", &[&step.to_string()]),
    };
    let more = Text::new(" Other faults may look the same too.", "其他故障也可能无法区分。");
    fill(how.say(lang), &[alike.tried.to_string(), from]) + more.say(lang)
}

/// Says by what the current step of `run` tells its machine that it is not in another run.
pub fn ruled_out_by(lang: Lang, run: &Timeline) -> String {
    let record = run.record(run.position());
    match record.as_ref().and_then(|record| record.arrived.as_ref()) {
        Some(arrived) => {
            let sender = name(&spoken_names(lang, run.world()), arrived.at.from);
            let message = quoted(&run.renamed(phrase(lang, &arrived.short)));
            say(
                lang,
                "Ruled out by {} from {}.",
                "{1} 发来的{0}排除了这种可能。",
                &[&message, &sender],
            )
        }
        None if record.as_ref().is_some_and(|record| record.fired.is_some()) => say(
            lang,
            "Ruled out by its timer, which has fired on time with no message before it.",
            "已排除：定时器按时触发，而在此之前没有收到消息。",
            &[],
        ),
        None => say(lang, "Ruled out by its latest step.", "它的最新一步排除了这种可能。", &[]),
    }
}

fn no_fault(lang: Lang, is_ahead: bool) -> String {
    if is_ahead {
        say(lang, "No fault follows.", "之后没有故障。", &[])
    } else {
        say(lang, "Nothing has failed.", "没有发生故障。", &[])
    }
}

fn ending(lang: Lang, run: &Timeline) -> String {
    let end = run.until(run.len());
    let (news, _) = news_of_run(lang, &end, end.broken().into_iter().map(|(law, _)| law));
    say(lang, "In the end: {}.", "最终：{}。", &[&news])
}

/// Describes the fault of `step`, as past or as still to come.
fn fault(lang: Lang, run: &Timeline, step: usize, is_further: bool) -> String {
    let (names, is_ahead) = (spoken_names(lang, run.world()), step > run.position());
    let all = RunFault::all(run);
    let made = all.iter().rfind(|fault| fault.step <= step);
    let own_words = made.and_then(|fault| match fault.message(run) {
        Some(number) => message_fault(lang, run, &names, fault, number),
        None => node_fault(lang, run, &names, fault),
    });
    let clause = own_words.or_else(|| fault_clause(lang, &names, &*run.record(step)?));
    let mut clause = clause.unwrap_or_default();
    let lead = match (is_ahead, is_further) {
        (true, false) => Text::new("Next, {}", "接下来，{}"),
        (_, true) => Text::new("Also, {}", "此外，{}"),
        (false, false) => return sentence(lang, &clause),
    };
    if clause.starts_with("A ") || clause.starts_with("The ") {
        clause[..1].make_ascii_lowercase();
    }
    sentence(lang, &fill(lead.say(lang), &[clause]))
}

fn message_fault(
    lang: Lang,
    run: &Timeline,
    names: &[String],
    fault: &RunFault,
    number: u32,
) -> Option<String> {
    let message = run.index().messages()[number as usize];
    let text = match fault.action {
        Action::Drop(_) => Text::new("{} from {} to {} is lost", "{1} 发给 {2} 的{0}丢了"),
        Action::Delay(..) => Text::new("{} from {} to {} is late", "{1} 发给 {2} 的{0}延迟了"),
        _ => return None,
    };
    let label = quoted(&run.renamed(phrase(lang, &run.sent(message)?.short)));
    Some(fill(text.say(lang), &[label, name(names, message.from), name(names, message.to)]))
}

fn node_fault(lang: Lang, run: &Timeline, names: &[String], fault: &RunFault) -> Option<String> {
    let is_ahead = fault.strikes > run.position();
    let is_over =
        fault.lasts.is_some_and(|lasts| run.index().time(fault.strikes) + lasts <= run.now());
    let text = match fault.kind(run) {
        SpotFault::Crash(_) | SpotFault::CrashForGood => match run.world().health(fault.victim) {
            _ if is_ahead && fault.lasts.is_some() => Text::new("{} is down for {}", "{}宕机 {}"),
            _ if is_ahead => Text::new("{} crashes for good", "{}崩溃，不再重启"),
            Some(Health::Down) => Text::new("{} has crashed", "{}崩溃了"),
            _ => Text::new("{} has crashed and restarted", "{}崩溃后重启了"),
        },
        SpotFault::Pause(_) if is_over => Text::new("{} was paused for {}", "{}暂停过 {}"),
        SpotFault::Pause(_) => Text::new("{} is paused for {}", "{}暂停 {}"),
        SpotFault::PauseForGood => Text::new("{} is paused", "{}暂停了"),
        SpotFault::CutOff(_) if is_over => Text::new("{} was cut off for {}", "{}被隔离过 {}"),
        SpotFault::CutOff(_) | SpotFault::CutOffForGood => {
            Text::new("{} is cut off", "{}被网络隔离")
        }
        _ => return None,
    };
    let length = fault.lasts.map(|lasts| span(lang, lasts)).unwrap_or_default();
    Some(fill(text.say(lang), &[who(lang, names, fault.victim), length]))
}

fn who(lang: Lang, names: &[String], node: NodeId) -> String {
    subject(lang, &name(names, node))
}

/// Says that a fact has this `answer` in `run`.
fn fact(lang: Lang, run: &Timeline, difference: &Difference, answer: i64) -> String {
    let world = run.world();
    let who = who(lang, &spoken_names(lang, world), difference.node);
    let (arena, books) = (run.setup().entry.arena, world.books());
    let request = |id| request_name(lang, arena, world.calls(), id);
    let text = match (difference.fact, answer) {
        (Fact::Made(id), _) => {
            let payment = books.payments.iter().find(|payment| payment.id == id);
            let outcome = payment.map(|payment| payment_outcome(lang, arena, payment).0);
            let clause = format!("{} {}", request(id), outcome.unwrap_or_default());
            return run.renamed(sentence(lang, &clause));
        }
        (Fact::Booked(_, Cents(..0)), 0) => Text::new("{} has not debited {}", "{}没有扣款 {}"),
        (Fact::Booked(_, Cents(..0)), _) => Text::new("{} has debited {}", "{}已扣款 {}"),
        (Fact::Booked(..) | Fact::Credited(_), 0) => {
            Text::new("{} has not credited {}", "{}没有入账 {}")
        }
        (Fact::Booked(..) | Fact::Credited(_), _) => Text::new("{} has credited {}", "{}已入账 {}"),
        (Fact::Decided(_), 0) => Text::new("{} has not decided", "{}还没有做出决定"),
        (Fact::Decided(_), 1) => Text::new("{} has decided to commit", "{}已决定提交"),
        (Fact::Decided(_), _) => Text::new("{} has decided to abort", "{}已决定回滚"),
        (Fact::Holds, 0) => Text::new("{} does not hold the lock", "{}没有持有锁"),
        (Fact::Holds, _) => Text::new("{} holds the lock", "{}持有锁"),
        (Fact::Leads, 0) => Text::new("{} does not lead", "{}不是领导者"),
        (Fact::Leads, _) => Text::new("{} believes that it leads", "{}认为自己是领导者"),
        (Fact::Promised, 0) => Text::new("{} is bound by no promise", "{}没有待兑现的承诺"),
        (Fact::Promised, _) => Text::new("{} waits for the decision", "{}在等最终决定"),
        (Fact::Stores(_), 0) => Text::new("{} has not stored {}", "{}没有保存 {}"),
        (Fact::Stores(_), _) => Text::new("{} has stored {}", "{}已保存 {}"),
        (Fact::WorksOn(_), 0) => Text::new("{} does not have {}", "{}手上没有 {}"),
        (Fact::WorksOn(_), _) => Text::new("{} has {}", "{}手上有 {}"),
        (Fact::Shows(_), 0) => Text::new("{} does not have the balance {}", "{}里没有余额 {}"),
        (Fact::Shows(_), _) => Text::new("{} has the balance {}", "{}里的余额是 {}"),
    };
    let object = match difference.fact {
        Fact::Booked(_, amount) => Cents(amount.0.saturating_abs()).to_string(),
        Fact::Shows(balance) => balance.to_string(),
        Fact::Credited(id) | Fact::Stores(id) | Fact::WorksOn(id) => request(id).to_lowercase(),
        _ => String::new(),
    };
    let mut clause = fill(text.say(lang), &[who, object]);
    if answer > 1 {
        clause = say(lang, "{} {}", "{}，共{}", &[&clause, &times(lang, answer as u32)]);
    }
    let mut begun =
        books.payments.iter().filter(|payment| payment.settlement != Settlement::NotSubmitted);
    if let Fact::Booked(id, _) | Fact::Decided(id) = difference.fact
        && begun.nth(1).is_some()
    {
        clause = say(lang, "{} ({})", "{}（{}）", &[&clause, &request(id)]);
    }
    run.renamed(sentence(lang, &clause))
}
