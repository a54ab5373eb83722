//! Finds the line of a user's transfer that did the damage in a run, and says how.
//!
//! It compares the customer's answer with the books of each bank, and looks for the call that should have made them
//! agree. Every sentence states only what the run's events show.

use faultline_arenas::Role;
use faultline_arenas::commit::event::{
    ACKNOWLEDGES, APPLIES, DROPS, KNOWS_KEY, LOGS, PROMISES, RETURNS, UNDOES,
};
use faultline_arenas::commit::{SECOND, TRANSFER};
use faultline_arenas::event::Verb;
use faultline_arenas::ledger::{Booked, Books, Law, Payment, PaymentId, Settlement};
use faultline_arenas::lock::event::RAISES;
use faultline_arenas::program::transfer::Operation;
use faultline_arenas::simulation::Event;
use faultline_arenas::wording::Phrase;
use faultline_kernel::NodeId;
use faultline_kernel::text::Text;

use super::bank_calls::{self, BankCall, origin};
use super::program::exception;
use crate::run::timeline::Timeline;

#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Blame {
    pub line: u32,
    /// Two or three words to write beside the line.
    pub note: Text,
    /// A sentence without its full stop.
    pub cause: Phrase,
    /// The steps that show the cause, in no particular order.
    pub steps: Vec<usize>,
}

/// The words for one kind of mistake. In `cause`, `{0}` is the line to blame, and `{1}` the bank. `{2}` and `{3}` are the
/// name and the line of a call to that bank. `{4}` is the damaged transfer, and `{5}` the run's other one.
struct MistakeWords {
    note: Text,
    cause: Text,
}

macro_rules! mistakes {
    ($($name:ident $note:literal $zh_note:literal $en:literal $zh:literal;)+) => {
        $(static $name: MistakeWords =
            MistakeWords { note: Text::new($note, $zh_note), cause: Text::new($en, $zh) };)+
    };
}

mistakes! {
    NO_KEY "no key" "没有幂等键"
        "Line {0} sent “{2}” without a key, so {1} took a repeat for a new transfer"
        "第 {0} 行的“{2}”没带幂等键，{1} 把重复的请求当成了新转账";
    NEW_KEY "another key" "换了键"
        "Line {0} sent “{2}” with another key than before, so {1} booked again"
        "第 {0} 行的“{2}”换了一个键，{1} 于是又记了一次账";
    OLD_KEY "used key" "键已用过"
        "Line {0} sent “{2}” with the key of transfer {5}, so {1} took it for a repeat"
        "第 {0} 行的“{2}”用了转账 #{5} 的键，{1} 把它当成了重试";
    UNDOES_OTHER "wrong transfer" "撤销错了转账"
        "In transfer {5}, line {0} sent “{2}” with the key of transfer {4}, so {1} undid that booking"
        "处理转账 #{5} 时，第 {0} 行的“{2}”用了转账 #{4} 的键，{1} 于是撤销了那笔记账";
    HALF_ROLLED_BACK "undoes half" "只回滚了一半"
        "{1} committed in line {3}, but line {0} rolled the other bank back"
        "{1} 已在第 {3} 行提交，第 {0} 行却回滚了另一家银行";
    RETRY_ROLLS_BACK "undoes half" "只回滚了一半"
        "{1} committed in line {3}, but on a retry line {0} rolled the other bank back"
        "{1} 已在第 {3} 行提交，重试时第 {0} 行却回滚了另一家银行";
    ROLLBACK_TOO_LATE "undoes nothing" "没有撤销"
        "{1} had booked the “{2}” of line {3}, and the rollback in line {0} cannot undo a booking"
        "{1} 已按第 {3} 行的“{2}”记账，第 {0} 行的 rollback 撤销不了已记的账";
    OTHER_KEY "undoes nothing" "没有撤销"
        "Line {0} named a key that the “{2}” in line {3} did not have, so {1} did not undo it"
        "第 {0} 行用的键与第 {3} 行的“{2}”对不上，{1} 没有撤销它";
    UNDO_GIVEN_UP "declines too soon" "过早返回失败"
        "The “{2}” in line {3} did not reach {1} in time, and line {0} returned False anyway"
        "第 {3} 行的“{2}”没能及时送达 {1}，第 {0} 行却照样返回了 False";
    UNDO_NOT_REPEATED "skips the undo" "漏掉了撤销"
        "The “{2}” in line {3} did not reach {1} in time. On a retry, line {0} returned False without repeating it"
        "第 {3} 行的“{2}”没能及时送达 {1}。重试时，第 {0} 行没有重发就返回了 False";
    RETRY_DECLINES "declines a retry" "重试时返回失败"
        "On a retry, line {0} returned False, although {1} had already carried out the “{2}” of line {3}"
        "{1} 已经执行了第 {3} 行的“{2}”，重试时第 {0} 行却返回了 False";
    TIMEOUT_AS_REFUSAL "declines too soon" "过早返回失败"
        "Line {3} timed out, but {1} did carry out the “{2}”. Line {0} returned False without undoing it"
        "第 {3} 行超时了，但 {1} 其实执行了“{2}”。第 {0} 行没有撤销就返回了 False";
    NOT_UNDONE "not undone" "尚未撤销"
        "Line {0} returned False, but nothing had undone the “{2}” of line {3} at {1}"
        "第 {0} 行返回了 False，但第 {3} 行在 {1} 的“{2}”还没有撤销";
    DECLINE_NOT_FINAL "is not final" "结果被推翻"
        "Line {0} returned False, but the request came again, and {1} accepted the “{2}” of line {3}"
        "第 {0} 行返回了 False，但请求又来了一次，{1} 接受了第 {3} 行的“{2}”";
    NO_REASON "declines" "拒绝转账"
        "Line {0} returned False, although both banks accept this transfer, and it met no time-out and no crash"
        "两家银行都接受这笔转账，期间也没有超时或崩溃，第 {0} 行却返回了 False";
    DONE_BUT_UNDONE "undoes it" "撤销了转账"
        "The customer was told “done”, but line {0} undid the transfer at {1}"
        "用户被告知转账成功，第 {0} 行却在 {1} 撤销了这笔转账";
    RETRY_SKIPS "confirms too soon" "过早返回成功"
        "On a retry, line {0} returned True without calling {1}, which had not booked"
        "重试时，第 {0} 行没有调用 {1} 就返回了 True，而它还没有记账";
    TIMEOUT_AS_SUCCESS "confirms too soon" "过早返回成功"
        "Line {0} returned True, although the “{2}” in line {3} had timed out, and {1} had not booked"
        "第 {3} 行的“{2}”超时，{1} 没有记账，第 {0} 行却返回了 True";
    REFUSAL_AS_SUCCESS "ignores a refusal" "忽略了拒绝"
        "Line {0} returned True, although {1} had refused the “{2}” in line {3}"
        "{1} 拒绝了第 {3} 行的“{2}”，第 {0} 行却返回了 True";
    LEFT_PREPARED "leaves a lock" "没有释放锁"
        "Line {0} returned True, but {1} got no commit or rollback for the “{2}” of line {3}"
        "第 {0} 行返回了 True，但第 {3} 行在 {1} 的“{2}”既没提交，也没回滚";
    NOT_BOOKED "confirms too soon" "过早返回成功"
        "Line {0} returned True, but {1} had booked nothing"
        "第 {0} 行返回了 True，但 {1} 根本没有记账";
}

/// Explains the damage that stands after the step `last`. Returns `None` if the run is not of a user's transfer, or if
/// no line is to blame, as when a bank stays down.
#[inline(never)]
pub fn of(run: &Timeline, last: usize) -> Option<Blame> {
    let gap = run.index().broken_at(Law::EVERY_LINE_IS_SIMULATED);
    if !run.setup().entry.knobs.run_transfers() || gap.is_some_and(|step| step as usize <= last) {
        return None;
    }
    let transfer = damaged(run.branch().world(last).books())?;
    let banks = run.world().nodes_as(Role::Bank);
    let mut attempts = bank_calls::attempts(run, last);
    attempts.retain(|(_, id)| *id == transfer.id);
    let (calls, other_calls) =
        bank_calls::of(run, last).into_iter().partition(|call| call.transfer == transfer.id);
    let inquiry = Inquiry { run, last, transfer, banks, attempts, calls, other_calls };
    let mixed_up = inquiry.undone_by_other().or_else(|| inquiry.old_key());
    let at_the_banks =
        mixed_up.or_else(|| inquiry.booked_twice()).or_else(|| inquiry.half_rolled_back());
    at_the_banks.or_else(|| match inquiry.answer() {
        Some(answer) if answer.is_done => inquiry.wrongly_confirmed(answer),
        Some(answer) => inquiry.wrongly_declined(answer),
        None => inquiry.always_raises(),
    })
}

/// Finds the first transfer whose bookings do not match its answer, or else the last that was submitted.
pub fn damaged(Books { mut payments, .. }: Books) -> Option<Payment> {
    let is_right = |transfer: &Payment| match transfer.settlement {
        Settlement::Acknowledged => {
            transfer.bookings.len() == 2
                && transfer.booked(Booked::Done).count() == 2
                && transfer.times() == 1
        }
        Settlement::Declined => transfer.bookings.is_empty(),
        _ => false,
    };
    payments.retain(|transfer| transfer.settlement != Settlement::NotSubmitted);
    payments.iter().find(|transfer| !is_right(transfer)).or(payments.last()).cloned()
}

/// A run up to the damage of one transfer.
struct Inquiry<'r> {
    run: &'r Timeline,
    last: usize,
    transfer: Payment,
    banks: Vec<NodeId>,
    /// The steps that began the transfer's attempts.
    attempts: Vec<(usize, PaymentId)>,
    calls: Vec<BankCall>,
    /// The calls of the run's other transfer.
    other_calls: Vec<BankCall>,
}

/// The `return` whose value the customer was told.
#[derive(Clone, Copy)]
struct Returned {
    step: usize,
    line: u32,
    is_done: bool,
}

impl Inquiry<'_> {
    fn undone_by_other(&self) -> Option<Blame> {
        self.other_calls.iter().find_map(|call| {
            let (step, _) = self.event_of(call, &UNDOES).filter(|(_, event)| self.is_own(event))?;
            let (booked, _) = self.effect(call.bank, &APPLIES, step)?;
            Some(self.blame(
                &UNDOES_OTHER,
                call.line,
                call.bank,
                Some(call),
                &[booked, call.step, step],
            ))
        })
    }

    /// Blames the last call that should have booked at a bank, if it had the other transfer's key.
    fn old_key(&self) -> Option<Blame> {
        let mut unbooked = self.banks.iter().filter(|bank| self.count(**bank, Booked::Done) == 0);
        unbooked.find_map(|bank| {
            let books = |call: &&BankCall| call.bank == *bank && call.operation.is_first_step();
            let call = self.calls.iter().rfind(books)?;
            let (step, _) = self.event_of(call, &KNOWS_KEY)?;
            let answer = self.answer()?;
            Some(self.blame(&OLD_KEY, call.line, *bank, Some(call), &[step, answer.step]))
        })
    }

    fn booked_twice(&self) -> Option<Blame> {
        let bank = self.bank_where(&|bank| self.count(bank, Booked::Done) > 1)?;
        let (again, second) = self.effect(bank, &APPLIES, self.last)?;
        let (booked, first) = self.effect(bank, &APPLIES, again - 1)?;
        let call = if second.has_key && !first.has_key { first } else { second };
        let words = if call.has_key { &NEW_KEY } else { &NO_KEY };
        Some(self.blame(words, call.line, bank, Some(call), &[booked, again]))
    }

    fn half_rolled_back(&self) -> Option<Blame> {
        let bank = self.bank_where(&|bank| self.count(bank, Booked::Done) > 0)?;
        let other =
            self.bank_where(&|bank| self.transfer.bookings.iter().all(|part| part.at != bank))?;
        let (committed, commit) = self.effect(bank, &APPLIES, self.last)?;
        let (dropped, rollback) = self.effect(other, &DROPS, self.last)?;
        (commit.operation == Operation::Commit).then(|| {
            let steps = [committed, rollback.step, dropped];
            let is_retry = self.attempt_at(rollback.step) > Some(commit.step);
            let words = if is_retry { &RETRY_ROLLS_BACK } else { &HALF_ROLLED_BACK };
            self.blame(words, rollback.line, bank, Some(commit), &steps)
        })
    }

    fn wrongly_declined(&self, answer: Returned) -> Option<Blame> {
        let score = self.run.branch().world(self.last).score();
        if self.transfer.bookings.is_empty() && score.unhindered.contains(&self.transfer.id) {
            return Some(self.blame(&NO_REASON, answer.line, self.banks[0], None, &[answer.step]));
        }
        let booked = self.bank_where(&|bank| self.count(bank, Booked::Done) > 0);
        let (effect, call) = match booked {
            Some(bank) => self.standing(bank, &APPLIES)?,
            None => self.left_prepared()?,
        };
        let undo = self.calls.iter().rfind(|undo| {
            matches!(undo.operation, Operation::Undo | Operation::Rollback)
                && undo.bank == call.bank
                && (call.step..answer.step).contains(&undo.step)
        });
        let began = self.attempt_at(answer.step)?;
        let (words, line, call) = match undo {
            _ if call.step > answer.step => (&DECLINE_NOT_FINAL, answer.line, call),
            Some(undo) if undo.handled.is_empty() && undo.step < began => {
                (&UNDO_NOT_REPEATED, answer.line, undo)
            }
            Some(undo) if undo.handled.is_empty() => (&UNDO_GIVEN_UP, answer.line, undo),
            Some(undo) if undo.operation == Operation::Rollback && booked.is_some() => {
                (&ROLLBACK_TOO_LATE, undo.line, call)
            }
            Some(undo) => (&OTHER_KEY, undo.line, call),
            None if effect < began => (&RETRY_DECLINES, answer.line, call),
            None if call.timed_out.is_some() => (&TIMEOUT_AS_REFUSAL, answer.line, call),
            None => (&NOT_UNDONE, answer.line, call),
        };
        let mut blame = self.blame(words, line, call.bank, Some(call), &[effect, answer.step]);
        blame.steps.extend(undo.and_then(|undo| undo.handled.first()));
        Some(blame)
    }

    fn wrongly_confirmed(&self, answer: Returned) -> Option<Blame> {
        let left_prepared = || {
            let (step, call) = self.left_prepared()?;
            Some(self.blame(
                &LEFT_PREPARED,
                answer.line,
                call.bank,
                Some(call),
                &[step, answer.step],
            ))
        };
        let Some(bank) = self.bank_where(&|bank| self.count(bank, Booked::Done) == 0) else {
            return left_prepared();
        };
        if let Some((step, undo)) = self.effect(bank, &UNDOES, self.last) {
            let steps = [answer.step, undo.step, step];
            return Some(self.blame(&DONE_BUT_UNDONE, undo.line, bank, Some(undo), &steps));
        }
        let began = self.attempt_at(answer.step)?;
        let call = self.calls.iter().rfind(|call| call.bank == bank && call.step < answer.step);
        let is_retry = self.attempt_at(began - 1).is_some();
        let words = match call {
            _ if is_retry && call.is_none_or(|call| call.step < began) => &RETRY_SKIPS,
            Some(call) if call.timed_out.is_some() => &TIMEOUT_AS_SUCCESS,
            Some(call) if call.refused.is_some() => &REFUSAL_AS_SUCCESS,
            _ if self.count(bank, Booked::Pending) > 0 => return left_prepared(),
            _ => &NOT_BOOKED,
        };
        let mut blame = self.blame(words, answer.line, bank, call, &[answer.step]);
        blame.steps.extend(self.latest(&LOGS, began - 1).map(|(step, _)| step));
        Some(blame)
    }

    /// Blames the exception that ended the last attempt, unless a bank's silence caused it.
    fn always_raises(&self) -> Option<Blame> {
        let (step, _) = self.latest(&RAISES, self.last)?;
        let raised = exception(self.run, step)?;
        let earlier =
            (1..step).find(|first| exception(self.run, *first).as_ref() == Some(&raised))?;
        if self.attempt_at(self.last)? > step
            || self.calls.last().is_some_and(|call| call.timed_out == Some(step))
        {
            return None;
        }
        let cause = Text::new(
            "Line {} raised “{}” again and again, so the customer got no answer",
            "第 {} 行反复抛出“{}”，用户始终没有得到结果",
        );
        Some(Blame {
            line: raised.line,
            note: Text::new("not caught", "异常未捕获"),
            cause: cause.with([raised.line.into(), raised.error.into()]),
            steps: vec![earlier],
        })
    }

    fn blame(
        &self,
        words: &MistakeWords,
        line: u32,
        bank: NodeId,
        call: Option<&BankCall>,
        steps: &[usize],
    ) -> Blame {
        let mut values =
            vec![line.into(), self.run.world().names().swap_remove(bank.index()).into()];
        let mut steps = steps.to_vec();
        if let Some(call) = call {
            let other = if self.transfer.id == TRANSFER { SECOND } else { TRANSFER };
            values.extend([call.operation.name().into(), call.line.into()]);
            values.extend([self.transfer.id.into(), other.into()]);
            steps.extend(call.timed_out.or(call.refused));
        }
        Blame { line, note: words.note, cause: Phrase::Words(words.cause, values), steps }
    }

    fn answer(&self) -> Option<Returned> {
        let mut events = self.run.index().events_between(1, self.last).iter();
        let (told, _) =
            events.rfind(|(_, event)| *event.verb == ACKNOWLEDGES && self.is_own(event))?;
        let (step, event) = self.latest(&RETURNS, origin(self.run, *told as usize)?)?;
        Some(Returned {
            step,
            line: event.number("line")? as u32,
            is_done: event.number("done")? == 1,
        })
    }

    /// Finds the step that began the latest attempt up to the step `last`.
    fn attempt_at(&self, last: usize) -> Option<usize> {
        self.attempts.iter().map(|(step, _)| *step).rfind(|step| *step <= last)
    }

    fn is_own(&self, event: &Event) -> bool {
        event.number("transfer") == Some(self.transfer.id.into())
    }

    /// Finds an event of one kind that `call` caused at its bank.
    fn event_of(&self, call: &BankCall, verb: &Verb) -> Option<(usize, &Event)> {
        call.handled.iter().find_map(|step| self.latest(verb, *step).filter(|(at, _)| at == step))
    }

    fn latest(&self, verb: &Verb, last: usize) -> Option<(usize, &Event)> {
        let mut events = self.run.index().events_between(1, last).iter();
        events.rfind(|(_, event)| event.verb == verb).map(|(step, event)| (*step as usize, event))
    }

    /// Finds a bank's latest event of one kind up to the step `last`, and the call that caused it.
    fn effect(&self, bank: NodeId, verb: &Verb, last: usize) -> Option<(usize, &BankCall)> {
        let mut events = self.run.index().events_between(1, last).iter();
        let is_it = |event: &Event| event.verb == verb && event.node == bank && self.is_own(event);
        let step = events.rfind(|(_, event)| is_it(event))?.0 as usize;
        Some((step, self.calls.iter().find(|call| call.handled.contains(&step))?))
    }

    /// Finds a bank's latest booking or promise whose record no later step has changed.
    fn standing(&self, bank: NodeId, verb: &Verb) -> Option<(usize, &BankCall)> {
        let rows = self.run.branch().world(self.last).node(bank)?.glance.disk;
        let mut last = self.last;
        loop {
            let (step, call) = self.effect(bank, verb, last)?;
            // The balance comes first among a bank's rows, so the last change is that of the key.
            let record = self.run.record(step)?;
            let written = record.changes.last()?;
            if rows
                .iter()
                .any(|row| row.label == written.label && Some(&row.value) == written.after.as_ref())
            {
                return Some((step, call));
            }
            last = step - 1;
        }
    }

    fn left_prepared(&self) -> Option<(usize, &BankCall)> {
        self.standing(self.bank_where(&|bank| self.count(bank, Booked::Pending) > 0)?, &PROMISES)
    }

    fn bank_where(&self, holds: &dyn Fn(NodeId) -> bool) -> Option<NodeId> {
        self.banks.iter().copied().find(|bank| holds(*bank))
    }

    fn count(&self, bank: NodeId, state: Booked) -> usize {
        self.transfer.booked(state).filter(|booking| booking.at == bank).count()
    }
}
