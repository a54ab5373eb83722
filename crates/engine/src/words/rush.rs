//! The words of a rush hour, for the page and the command line.

use faultline_arenas::ledger::Cents;
use faultline_kernel::Span;

use super::explore::with_commas;
use super::terms::PROTOCOL;
use super::text::{Short, fill, labelled};
use super::{Lang, Text, narrate};
use crate::measure::rush::{
    AT_ONCE, Counts, DotKind, Fault, FaultEffect, LONGEST_GAP, MOST_CUSTOMERS, MOST_FAULTS,
    OptionError, RushHour, RushRow,
};
use crate::script::{Change, changed};

pub const TITLE: Text = Text::new("Rush hour", "高峰时段");
const SHARED: Text = Text::new(
    "Customers share only the faults: each is one real run, with its own data, locks, failover and scheduled job.",
    "用户之间只共享故障：每位用户是一次真实的运行，数据、锁、主从切换和定时任务都各自独立。",
);
const ONE_REQUEST: Text =
    Text::new("Each pays once, and nobody clicks twice.", "每人只付一笔，没有人重复点击。");
const REQUESTS: Text = Text::new(
    "Each sends {} requests within {}, so races are far more common than in real traffic.",
    "每人都在 {1}内发出 {0} 个请求，所以竞态比真实流量里常见得多。",
);
const OVERSPENDS: Text = Text::new("Each has {}, and asks for {}.", "每人余额 {}，却一共要付 {}。");
const FIRST_CHOICE: Text = Text::new("All go to {} first.", "请求都先发给 {}。");

const AS_IT_IS: Text = Text::new("As it is", "现状");
const SAME_CUSTOMERS: Text = Text::new("The same customers", "同一批用户");
const RESTART: Text = Text::new("Restart a crashed machine after {}", "机器崩溃 {}后自动重启");
const WAITS: Text = Text::new("Median wait {}, 99 % within {}", "等待中位数 {}，P99 {}");
const SOME_ENDLESS: Text =
    Text::new("Median wait {}, over 1 % wait for ever", "等待中位数 {}，超过 1% 永远等不到答复");
const MOST_ENDLESS: Text = Text::new("Over half wait for ever", "超过一半永远等不到答复");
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
const COST: Text = Text::new("That concerns {}.", "涉及金额 {}。");
const NO_DAMAGE: Text =
    Text::new("No money is harmed among these {}.", "这 {} 位用户中没有出现资损。");
const FIX_DAMAGE: Text = Text::new("With the change, {0}: {2}.", "改动后有 {0} 位出现资损：{2}。");
const FIX_NO_DAMAGE: Text =
    Text::new("With the change, none of these is harmed.", "改动后，这批用户没有出现资损。");
const MORE_UNANSWERED: Text = Text::new("No answer reaches {} more.", "另有 {} 位没有得到答复。");
/// The other outcomes that the summary names, each with its English singular and its general text.
const DISAPPOINTMENTS: [(DotKind, &str, Text); 3] = [
    (
        DotKind::Unanswered,
        "1 gets no answer.",
        Text::new("{} get no answer.", "{} 位没有得到答复。"),
    ),
    (DotKind::Declined, "1 is declined.", Text::new("{} are declined.", "{} 位被拒绝。")),
    (DotKind::Waited, "1 waits.", Text::new("{} wait.", "{} 位等了很久。")),
];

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
/// A node's name on the screen, and the one that options have for it.
const WRITTEN_AS: Text = Text::new("{} (write “{}”)", "{}（写作“{}”）");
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

/// Formats an amount without its sign, such as `2,000.00`.
pub fn money(Cents(cents): Cents) -> String {
    format!("{}.{:02}", with_commas(cents.unsigned_abs() / 100), cents.unsigned_abs() % 100)
}

/// Says what became of the customers of a kind: `paid at once`.
pub fn kind(lang: Lang, row: &RushRow, kind: DotKind) -> String {
    let text = match kind {
        DotKind::UnderWay => Text::new("under way", "进行中"),
        DotKind::AtOnce => Text::new("paid at once", "立即付款成功"),
        DotKind::Waited => Text::new("waited over {}", "等待超过 {}"),
        DotKind::Declined => Text::new("declined", "被拒绝"),
        DotKind::Unanswered => Text::new("never answered", "始终没有答复"),
        DotKind::Untold => Text::new("charged, but never told", "已扣款却没有得到答复"),
        DotKind::Broken(law) => match row.laws.get(usize::from(law)) {
            Some(law) if !law.costs_only_time() => law.breach,
            _ => Text::new("money stays locked", "资金一直被锁住"),
        },
    };
    fill(text.say(lang), &[narrate::span(lang, AT_ONCE)])
}

/// Returns the title and details of a row: the changed settings for row 0, and the fix for row 1.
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
            Some(labelled(lang, PROTOCOL.say(lang), title))
        }
        Change::Restart(after) => Some(fill(RESTART.say(lang), &[narrate::span(lang, *after)])),
        Change::Rules(_) | Change::Or(_) => None,
    });
    named.collect::<Vec<_>>().join(" · ")
}

/// Describes a fault, such as `worker-a paused for 40 s`.
pub fn fault(lang: Lang, row: &RushRow, fault: &Fault) -> String {
    let text = match (&fault.harm, fault.lasts) {
        (FaultEffect::Pause(_), Some(_)) => Text::new("{} paused for {}", "{} 暂停 {}"),
        (FaultEffect::Pause(_), None) => Text::new("{} paused for good", "{} 一直暂停"),
        (FaultEffect::Crash(_), Some(_)) => Text::new("{} down for {}", "{} 宕机 {}"),
        (FaultEffect::Crash(_), None) => Text::new("{} down for good", "{} 一直宕机"),
        (FaultEffect::Cut(..), Some(_)) => Text::new("{} cut for {}", "{} 断开 {}"),
        (FaultEffect::Cut(..), None) => Text::new("{} cut for good", "{} 一直断开"),
    };
    let lasts = rounded(lang, fault.lasts.unwrap_or_default());
    let nodes = fault.harm.nodes();
    let names: Vec<_> =
        nodes.iter().map(|node| narrate::shown_name(lang, &row.world, node)).collect();
    fill(text.say(lang), &[names.join(" → "), lasts])
}

/// Formats a duration. From one second on, it is rounded to tenths of a second.
pub fn rounded(lang: Lang, time: Span) -> String {
    let tenths = Span::ms((time.as_ms() + 50) / 100 * 100);
    narrate::span(lang, if time < Span::s(1) { time } else { tenths })
}

/// Lists a row's details: waiting times, messages per payment, near misses, and faults that were left out.
pub fn small_print(lang: Lang, row: &RushRow, counts: &Counts) -> Vec<String> {
    let waits = counts.waits.map(|waits| match waits.map(|wait| Some(rounded(lang, wait?))) {
        [Some(median), Some(nearly_all)] => fill(WAITS.say(lang), &[median, nearly_all]),
        [Some(median), None] => fill(SOME_ENDLESS.say(lang), &[median]),
        [None, _] => MOST_ENDLESS.say(lang).to_owned(),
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

/// Summarises the rows. If there is no damage, the text covers only these customers, and never claims safety.
pub fn verdict(lang: Lang, rows: &[(&RushRow, Counts)]) -> String {
    let mut sentences = Vec::new();
    let mut say = |text: Text, values: &[String]| sentences.push(fill(text.say(lang), values));
    for ((row, counts), (damage, none)) in
        rows.iter().zip([(DAMAGE, NO_DAMAGE), (FIX_DAMAGE, FIX_NO_DAMAGE)])
    {
        let harms: Vec<_> = counts.harmed().map(|counter| kind(lang, row, counter.kind)).collect();
        let harms = harms.join(Text::new("; or ", "；或").say(lang));
        match counts.harmed().map(|counter| counter.customers).sum() {
            0 => say(none, &[count(counts.total())]),
            harmed => say(damage, &[count(harmed), count(counts.total()), harms]),
        }
        let cost = Cents(counts.harmed().map(|counter| counter.cost.0).sum());
        if rows.len() == 1 && cost.0 > 0 {
            say(COST, &[money(cost)]);
        }
        for (kind, one, many) in DISAPPOINTMENTS {
            match counts.customers(kind) {
                0 => {}
                // Say “more”, because the customers who were charged but never told also got no answer.
                customers
                    if kind == DotKind::Unanswered && counts.customers(DotKind::Untold) > 0 =>
                {
                    say(MORE_UNANSWERED, &[count(customers)])
                }
                1 => say(Text::new(one, many.zh), &[count(1)]),
                customers => say(many, &[count(customers)]),
            }
        }
    }
    sentences.join(Text::new(" ", "").say(lang))
}

/// Describes what each customer does, and what customers do not share. The counts apply only to this workload.
pub fn workload(lang: Lang, row: &RushRow) -> String {
    let mut sentences = vec![SHARED.say(lang).to_owned()];
    let mut say = |text: Text, values: &[String]| sentences.push(fill(text.say(lang), values));
    match row.requests() {
        1 => say(ONE_REQUEST, &[]),
        requests => say(REQUESTS, &[count(requests), narrate::span(lang, LONGEST_GAP)]),
    }
    let books = row.setup.open().books();
    let asked = Cents(books.payments.iter().map(|payment| payment.amount.0).sum());
    if let Some(account) = books.accounts.first().filter(|account| account.balance < asked) {
        say(OVERSPENDS, &[money(account.balance), money(asked)]);
    }
    if let Some(machine) = row.first_choice() {
        say(FIRST_CHOICE, &[narrate::shown_name(lang, &row.world, machine)]);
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
        OptionError::NoMachine(node, known, setup) => {
            let world = setup.open();
            let offered = |name: &String| match narrate::shown_name(lang, &world, name) {
                shown if shown == *name => shown,
                shown => fill(WRITTEN_AS.say(lang), &[&shown, name]),
            };
            (NO_MACHINE, vec![typed(node), Vec::from_iter(known.iter().map(offered)).join(", ")])
        }
        OptionError::NoEvent(node, verb) => (NO_EVENT, vec![typed(node), typed(verb)]),
        OptionError::TooLate(at, length) => {
            (TOO_LATE, vec![rounded(lang, *at), rounded(lang, *length)])
        }
        OptionError::TooManyFaults => (TOO_MANY, vec![count(MOST_FAULTS)]),
        OptionError::NoFix(fix) => (NO_FIX, vec![typed(fix)]),
    };
    fill(text.say(lang), &values)
}
