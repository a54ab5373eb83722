//! The words of a rush hour, for the page and the command line.

use super::explore::with_commas;
use super::text::{Short, fill, labelled};
use super::{Lang, Text, Ui, narrate};
use crate::engine::rush::{
    AT_ONCE, Counts, Fault, Harm, Kind, MOST_CUSTOMERS, MOST_FAULTS, OptionError, Row, RushHour,
};
use crate::engine::script::{Change, changed};
use crate::kernel::Span;
use crate::ledger::Cents;

pub const TITLE: Text = Text::new("Rush hour", "高峰时段");
pub const SHARED: Text = Text::new(
    "Each customer is one real run. They share the faults, not the servers’ capacity.",
    "每位用户都是一次真实的运行。他们遇到同样的故障，但不争用服务器的处理能力。",
);

const AS_IT_IS: Text = Text::new("As it is", "现状");
const SAME_CUSTOMERS: Text = Text::new("The same customers", "同一批用户");
const RESTART: Text = Text::new("Restart a crashed machine after {}", "机器崩溃 {}后自动重启");
const WAITS: Text = Text::new("Median wait {}, slowest 1 % {}", "等待中位数 {}，最慢的 1% 等了 {}");
const MESSAGES: Text = Text::new("{} messages a payment", "每笔支付 {} 条消息");
const NEAR_MISSES: Text =
    Text::new("{} times two at once, at no cost", "{} 次两个 worker 同时处理，未造成损失");
const MISSING: Text = Text::new(
    "This protocol has no {}, so that fault is left out.",
    "这个协议里没有 {}，所以略去了它的故障。",
);
const CUT_SHORT: Text = Text::new(
    "It stops after {}, at the limit of {} customers.",
    "{}后停止：已达到 {} 位用户的上限。",
);
const DAMAGE: Text = Text::new("{} of {} customers: {}.", "{}/{} 位用户：{}。");
const COST: Text = Text::new("That costs {}.", "涉及金额 {}。");
const NO_DAMAGE: Text =
    Text::new("No money is harmed among these {}.", "这 {} 位用户中没有出现资损。");
const FIX_DAMAGE: Text = Text::new("With the change: {}.", "改动后：{} 位。");
const FIX_NO_DAMAGE: Text =
    Text::new("With the change, none among these.", "改动后，这批用户中一个也没有。");
const FIX_NEITHER: Text = Text::new("Nor with the change.", "改动后也没有。");
const WAIT: Text = Text::new("{} wait.", "{} 位等了很久。");
const NO_ANSWER: Text = Text::new("{} get no answer.", "{} 位没有得到答复。");

const NOT_OFFERED: Text = Text::new(
    "Rush hour runs the built-in protocols of Lock, Commit, Wallet and Checkout, such as lock/redis, but not “{}”.",
    "高峰时段只支持 Lock、Commit、Wallet 和 Checkout 的内置协议（如 lock/redis），不支持“{}”。",
);
const NO_OPTION: Text =
    Text::new("There is no option “{}”. There are: {}.", "没有“{}”这个选项。可用的有：{}。");
const OUT_OF_RANGE: Text = Text::new(
    "“{}” cannot be “{}”. It is a whole number from {} to {}.",
    "“{}”不能是“{}”，应为 {} 到 {} 之间的整数。",
);
const NO_FAULT: Text = Text::new(
    "“{}” is no fault. Write “at 20s pause worker-a 40s”, or the same with “crash NODE” or “cut FROM TO”.",
    "“{}”不是有效的故障。请写成“at 20s pause worker-a 40s”，也可以换成“crash 节点”或“cut 起点 终点”。",
);
const NO_MACHINE: Text = Text::new(
    "“{}” cannot have that fault. These can: {}.",
    "“{}”不能发生这种故障。可选的有：{}。",
);
const NO_EVENT: Text = Text::new(
    "“{} {}” does not happen in a customer’s run. Name an event that “faultline run” prints.",
    "用户的运行中不会发生“{} {}”。请换一个“faultline run”输出的事件。",
);
const TOO_LATE: Text = Text::new(
    "The fault at {} comes after the last customer, who arrives by {}.",
    "{}时的故障太晚了：最后一位用户在 {}前就已到达。",
);
const TOO_MANY: Text =
    Text::new("A rush hour has at most {} faults.", "高峰时段最多有 {} 个故障。");
const NO_FIX: Text = Text::new(
    "“{}” is no fix. Write a setting such as “key=per-order”, another protocol of the arena, or “restart=12s”.",
    "“{}”不是有效的修复。请写一项设置（如“key=per-order”）、同类的另一个协议，或“restart=12s”。",
);

pub fn count(number: usize) -> String {
    with_commas(number as u64)
}

/// Writes `2,000.00`.
pub fn money(Cents(cents): Cents) -> String {
    format!("{}.{:02}", with_commas(cents.unsigned_abs() / 100), cents.unsigned_abs() % 100)
}

/// Says what became of the customers of a kind: `paid at once`.
pub fn kind(lang: Lang, row: &Row, kind: Kind) -> String {
    let text = match kind {
        Kind::UnderWay => Text::new("under way", "进行中"),
        Kind::AtOnce => Text::new("paid at once", "立即付款成功"),
        Kind::Waited => Text::new("waited over {}", "等待超过 {}"),
        Kind::Declined => Text::new("declined", "被拒绝"),
        Kind::Unanswered => Text::new("never answered", "始终没有答复"),
        Kind::Broken(law) => match row.laws.get(usize::from(law)) {
            Some(law) if !law.costs_only_time() => law.breach,
            _ => Text::new("money stays locked", "资金一直被锁住"),
        },
    };
    fill(text.say(lang), &[narrate::span(lang, AT_ONCE)])
}

/// Names the settings of the first row, or the change of the second.
pub fn heading(lang: Lang, plan: &RushHour, nth: usize) -> (&'static str, String) {
    if nth > 0 {
        return (SAME_CUSTOMERS.say(lang), changes(lang, plan, &plan.fix));
    }
    let settings = plan.setup().settings.changed();
    let settings: Vec<_> = settings.iter().map(|set| narrate::setting(lang, set)).collect();
    (AS_IT_IS.say(lang), settings.join(" · "))
}

/// Names the changes of a second row.
pub fn changes(lang: Lang, plan: &RushHour, changes: &[Change]) -> String {
    let setup = changed(plan.setup(), changes);
    let named = changes.iter().filter_map(|change| match change {
        Change::Set { name, .. } => {
            Some(narrate::setting(lang, &setup.settings.iter().find(|set| set.name == name)?))
        }
        Change::Run(_, id) => {
            let title = narrate::protocol_title(lang, setup.entry.arena, id);
            Some(labelled(lang, Ui::of(lang).protocol, title))
        }
        Change::Restart(after) => Some(fill(RESTART.say(lang), &[narrate::span(lang, *after)])),
        Change::Rules(_) | Change::Or(_) => None,
    });
    named.collect::<Vec<_>>().join(" · ")
}

/// Writes `worker-a paused for 40 s`.
pub fn fault(lang: Lang, fault: &Fault) -> String {
    let text = match (&fault.harm, fault.lasts) {
        (Harm::Pause(_), Some(_)) => Text::new("{} paused for {}", "{} 暂停 {}"),
        (Harm::Pause(_), None) => Text::new("{} paused for good", "{} 一直暂停"),
        (Harm::Crash(_), Some(_)) => Text::new("{} down for {}", "{} 宕机 {}"),
        (Harm::Crash(_), None) => Text::new("{} down for good", "{} 一直宕机"),
        (Harm::Cut(..), Some(_)) => Text::new("{} cut for {}", "{} 断开 {}"),
        (Harm::Cut(..), None) => Text::new("{} cut for good", "{} 一直断开"),
    };
    let lasts = rounded(lang, fault.lasts.unwrap_or_default());
    fill(text.say(lang), &[fault.harm.nodes().join(" → "), lasts])
}

/// Writes a time to a tenth of a second.
pub fn rounded(lang: Lang, time: Span) -> String {
    let tenths = Span::ms((time.as_ms() + 50) / 100 * 100);
    narrate::span(lang, if time < Span::s(1) { time } else { tenths })
}

/// Lists what a row's protocol costs in time and messages, and what else is to know about the row.
pub fn small_print(lang: Lang, row: &Row, counts: &Counts) -> Vec<String> {
    let waits = counts.waits.map(|(median, slowest)| {
        fill(WAITS.say(lang), &[rounded(lang, median), rounded(lang, slowest)])
    });
    let messages = counts
        .tenths_of_messages()
        .map(|tenths| fill(MESSAGES.say(lang), &[format!("{}.{}", tenths / 10, tenths % 10)]));
    let near_misses =
        (counts.near_misses > 0).then(|| fill(NEAR_MISSES.say(lang), &[count(counts.near_misses)]));
    let missing = row.missing.iter().map(|node| fill(MISSING.say(lang), &[node]));
    [waits, messages, near_misses].into_iter().flatten().chain(missing).collect()
}

/// Says that the limit on customers has ended a rush hour early, if it has.
pub fn limit(lang: Lang, plan: &RushHour) -> Option<String> {
    let values = [rounded(lang, plan.length()), count(MOST_CUSTOMERS)];
    plan.is_cut_short().then(|| fill(CUT_SHORT.say(lang), &values))
}

/// Sums up the rows. Without damage it speaks of these customers only, and never of safety.
pub fn verdict(lang: Lang, rows: &[(&Row, Counts)]) -> String {
    let harmed = |counts: &Counts| counts.broken().map(|counter| counter.customers).sum::<usize>();
    let mut sentences = Vec::new();
    let mut say = |text: Text, values: &[String]| sentences.push(fill(text.say(lang), values));
    let Some((row, first)) = rows.first() else { return String::new() };
    let breaches: Vec<_> = first.broken().map(|counter| kind(lang, row, counter.kind)).collect();
    if breaches.is_empty() {
        say(NO_DAMAGE, &[count(first.total())]);
    } else {
        let breaches = breaches.join(Text::new(", or ", "，或").say(lang));
        say(DAMAGE, &[count(harmed(first)), count(first.total()), breaches]);
    }
    let cost = Cents(first.broken().map(|counter| counter.cost.0).sum());
    match rows.get(1).map(|(_, fixed)| harmed(fixed)) {
        None if cost.0 > 0 => say(COST, &[money(cost)]),
        None => {}
        Some(0) => say(if harmed(first) == 0 { FIX_NEITHER } else { FIX_NO_DAMAGE }, &[]),
        Some(left) => say(FIX_DAMAGE, &[count(left)]),
    }
    let last = rows.last().map_or(first, |(_, counts)| counts);
    for (kind, text) in [(Kind::Waited, WAIT), (Kind::Unanswered, NO_ANSWER)] {
        if last.customers(kind) > 1 && harmed(last) == 0 {
            say(text, &[count(last.customers(kind))]);
        }
    }
    sentences.join(Text::new(" ", "").say(lang))
}

/// Says why options are refused, and what to write instead.
pub fn refusal(lang: Lang, error: &OptionError) -> String {
    let typed = |text: &str| Short(text).to_string();
    let (text, values) = match error {
        OptionError::Setting(why) => return narrate::setting_error(lang, why),
        OptionError::NotOffered(protocol) => (NOT_OFFERED, vec![typed(protocol)]),
        OptionError::NoOption(name, known) => (NO_OPTION, vec![typed(name), known.join(", ")]),
        OptionError::OutOfRange(dial, value) => {
            let [least, most] = [dial.range().start(), dial.range().end()].map(u32::to_string);
            (OUT_OF_RANGE, vec![dial.name().into(), typed(value), least, most])
        }
        OptionError::NoFault(fault) => (NO_FAULT, vec![typed(fault)]),
        OptionError::NoMachine(node, known) => (NO_MACHINE, vec![typed(node), known.join(", ")]),
        OptionError::NoEvent(node, verb) => (NO_EVENT, vec![typed(node), typed(verb)]),
        OptionError::TooLate(at, length) => {
            (TOO_LATE, vec![rounded(lang, *at), rounded(lang, *length)])
        }
        OptionError::TooManyFaults => (TOO_MANY, vec![count(MOST_FAULTS)]),
        OptionError::NoFix(fix) => (NO_FIX, vec![typed(fix)]),
    };
    fill(text.say(lang), &values)
}
