//! The failure of a long series of transfers, in words.

use faultline_arenas::commit::AMOUNT;
use faultline_arenas::commit::series::{SeriesCause, SeriesFailure};
use faultline_arenas::ledger::Cents;
use faultline_kernel::text::{Short, fill};

use crate::words::{Lang, Text, say};

const SHARED: Text =
    Text::new("Transfers {1} and {0} share a key.", "转账 #{1} 和 #{0} 用了同一个键。");
const ALONE: Text = Text::new("Transfer {0} goes wrong.", "转账 #{0} 出错了。");
const AFTER_ONE: Text =
    Text::new("Transfer {0} goes wrong after transfer {1}.", "转账 #{1} 之后，转账 #{0} 出错了。");
const AFTER_MANY: Text =
    Text::new("Transfer {0} goes wrong after {1} others.", "前 {1} 笔转账之后，转账 #{0} 出错了。");

const RESTARTED: Text = Text::new(
    "Your process restarted in between, and lost its variables.",
    "你的进程在此期间重启过，变量已经丢失。",
);
const AFTER_REFUSALS: Text =
    Text::new("A bank had refused each earlier transfer.", "之前的转账都被一家银行拒绝了。");
const LEFT_BEHIND: Text = Text::new(
    "Check what earlier transfers leave in your variables and log.",
    "请检查之前的转账在变量和日志里留下了什么。",
);

pub(super) fn headline(lang: Lang, failure: &SeriesFailure) -> String {
    let (text, other) = match (&failure.cause, &failure.after[..]) {
        (Some(SeriesCause::SharedKey { owner, .. }), _) => (SHARED, *owner),
        (_, []) => (ALONE, 0),
        (_, [earlier]) => (AFTER_ONE, earlier.id),
        (_, all) => (AFTER_MANY, all.len() as i64),
    };
    fill(text.say(lang), &[failure.transfer.id.to_string(), other.to_string()])
}

/// Says what went wrong, and what came before.
pub(super) fn sentences(lang: Lang, failure: &SeriesFailure) -> Vec<String> {
    let SeriesFailure { after, transfer, cause, .. } = failure;
    let mut sentences = vec![match cause {
        Some(SeriesCause::SharedKey { line, key, .. }) => say(
            lang,
            "Line {} sends the key “{}” for both, so the bank takes the second for a repeat.",
            "第 {} 行给两笔转账发的键都是“{}”，银行把第二笔当成了重试。",
            &[&line.to_string(), &Short(key).to_string()],
        ),
        Some(SeriesCause::Gap { line, .. }) => say(
            lang,
            "A bank has booked it twice before line {}, which is not simulated.",
            "在执行到无法模拟的第 {} 行之前，银行已经为它重复记账。",
            &[&line.to_string()],
        ),
        Some(SeriesCause::Raised { line, error: what }) => {
            say(lang, "Line {} raises “{}”.", "第 {} 行抛出了“{}”。", &[&line.to_string(), what])
        }
        None => outcome(lang, failure),
    }];
    for (applies, text) in [
        (after.iter().chain([transfer]).any(|transfer| transfer.follows_restart), RESTARTED),
        (after.iter().any(|earlier| earlier.is_refused()), AFTER_REFUSALS),
        (cause.is_none() && !after.is_empty(), LEFT_BEHIND),
    ] {
        sentences.extend(applies.then(|| text.say(lang).to_owned()));
    }
    sentences
}

/// Describes the answer and the bookings of a transfer that has returned.
fn outcome(lang: Lang, SeriesFailure { transfer, answer, bookings, .. }: &SeriesFailure) -> String {
    let is_due = !transfer.is_refused();
    let banks = match is_due {
        true => Text::new("Both banks would accept it", "两家银行都会接受它"),
        false => Text::new("A bank refuses it", "有一家银行拒绝了它"),
    };
    let result = match *answer == Some(is_due) && *bookings == [i64::from(is_due); 2] {
        true => Text::new("{0}, but it leaves an account locked.", "{0}，但它留下了未释放的锁。"),
        false => Text::new(
            "{0}. It returns {1}, and changes Alice’s balance by {2} and Bob’s by {3}.",
            "{0}。它返回了 {1}，Alice 的余额变动 {2}，Bob 的余额变动 {3}。",
        ),
    };
    let answer = if *answer == Some(true) { "True" } else { "False" };
    let [alice, bob] = [-bookings[0], bookings[1]].map(|count| Cents(count * AMOUNT.0).to_string());
    fill(result.say(lang), &[banks.say(lang), answer, &alice, &bob])
}
