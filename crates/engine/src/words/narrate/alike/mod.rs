//! Sentences about the runs that one machine cannot tell apart.

mod fault;
#[cfg(test)]
mod tests;

use faultline_arenas::ledger::{Cents, PaymentId, Settlement};
use faultline_arenas::simulation::StepRecord;
use faultline_kernel::NodeId;
use faultline_kernel::text::fill;

use super::fragments::{name, quoted, sentence, subject};
use super::labels::phrase;
use super::money::{news_of_run, payment_outcome, request_name, times};
use super::names::spoken_names;
use crate::explain::alike::ending::damage_on_the_way;
use crate::explain::alike::facts::{Difference, Fact};
use crate::explain::alike::{Alike, Change, OtherRun};
use crate::words::{Lang, Text, say};
use crate::{RunFault, Timeline};
use fault::fault;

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
    let is_further = other.change == Change::Joined && alike.fault.is_some();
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
    let how = match alike.varies_a_fault {
        true => Text::new(
            "Tried {} runs{}, with your last fault taken away, replaced, or joined by another.",
            "尝试了 {} 次运行{}：去掉、替换你的最后一个故障，或再加一个。",
        ),
        false => Text::new(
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

/// Says how the current step of `run` tells its machine that it is not in the `other` run: by what has come, or by
/// what has not.
pub fn ruled_out_by(lang: Lang, run: &Timeline, other: &OtherRun) -> String {
    let about_message = |text: Text, record: &StepRecord| {
        let arrived = record.arrived.as_ref()?;
        let sender = name(&spoken_names(lang, run.world()), arrived.at.from);
        Some(fill(text.say(lang), &[quoted(&run.renamed(phrase(lang, &arrived.short))), sender]))
    };
    const SILENCE: Text = Text::new(
        "Ruled out by silence: {} from {} would have come by now.",
        "已排除：{1} 的{0}本该到了，却一直没来。",
    );
    const STILL_UP: Text = Text::new(
        "Ruled out, as that would have happened by now.",
        "已排除：真是这样的话，现在早该发生了。",
    );
    const MESSAGE: Text = Text::new("Ruled out by {} from {}.", "{1} 发来的{0}排除了这种可能。");
    const LATEST: Text = Text::new("Ruled out by its latest step.", "它的最新一步排除了这种可能。");
    match &other.missing {
        Some(missing) => {
            about_message(SILENCE, missing).unwrap_or_else(|| STILL_UP.say(lang).into())
        }
        None => {
            let said =
                run.record(run.position()).and_then(|latest| about_message(MESSAGE, &latest));
            said.unwrap_or_else(|| LATEST.say(lang).into())
        }
    }
}

fn no_fault(lang: Lang, is_ahead: bool) -> String {
    if is_ahead {
        say(lang, "No fault follows.", "之后没有故障。", &[])
    } else {
        say(lang, "Nothing has failed.", "没有发生故障。", &[])
    }
}

/// Says what the figure of a finished run ends with.
fn ending(lang: Lang, run: &Timeline) -> String {
    if let Some(law) = damage_on_the_way(run) {
        return say(lang, "Then: {}.", "结果：{}。", &[&run.renamed(law.breach.say(lang))]);
    }
    let end = run.until(run.len());
    let (news, _) = news_of_run(lang, &end, end.broken().into_iter().map(|(law, _)| law));
    say(lang, "In the end: {}.", "最终：{}。", &[&news])
}

/// Tells whether `node` has fewer bookings for a payment at the run's current step than it had before.
fn has_undone(run: &Timeline, node: NodeId, payment: PaymentId) -> bool {
    let changes = run.index().posting_changes().iter();
    let counts =
        changes.take_while(|(step, _)| *step as usize <= run.position()).map(|(_, all)| {
            all.iter().find(|it| (it.at, it.payment) == (node, payment)).map_or(0, |it| it.times)
        });
    let (most, latest) = counts.fold((0, 0), |(most, _), times| (times.max(most), times));
    latest < most
}

/// Says that a fact has this `answer` in `run`.
fn fact(lang: Lang, run: &Timeline, difference: &Difference, answer: i64) -> String {
    let world = run.world();
    let who = subject(lang, &name(&spoken_names(lang, world), difference.node));
    let (arena, books) = (run.setup().entry.arena, world.books());
    let request = |id| request_name(lang, arena, world.calls(), id);
    let text = match (difference.fact, answer) {
        (Fact::Made(id), _) => {
            let payment = books.payments.iter().find(|payment| payment.id == id);
            let outcome = payment.map(|payment| payment_outcome(lang, arena, payment).0);
            let clause = format!("{} {}", request(id), outcome.unwrap_or_default());
            return run.renamed(sentence(lang, &clause));
        }
        (Fact::Booked(id, amount), 0) if has_undone(run, difference.node, id) => match amount {
            Cents(..0) => Text::new("{} has debited {}, and undone that", "{}扣款 {} 后又退了款"),
            _ => Text::new("{} has credited {}, and undone that", "{}入账 {} 后又冲正了"),
        },
        (Fact::Booked(_, Cents(..0)), 0) => Text::new("{} has not debited {}", "{}没有扣款 {}"),
        (Fact::Booked(_, Cents(..0)), _) => Text::new("{} has debited {}", "{}已扣款 {}"),
        (Fact::Booked(..) | Fact::Credited(_), 0) => {
            Text::new("{} has not credited {}", "{}没有入账 {}")
        }
        (Fact::Booked(..) | Fact::Credited(_), _) => Text::new("{} has credited {}", "{}已入账 {}"),
        (Fact::Decided(_), 0) if difference.own + difference.other > 0 => {
            Text::new("{} has not decided to commit", "{}没有决定提交")
        }
        (Fact::Decided(_), 0) => Text::new("{} has not decided to abort", "{}没有决定回滚"),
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
