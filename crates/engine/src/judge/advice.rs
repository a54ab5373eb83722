//! Tells the author of a program what breaks it, in which line, and what cures it.

use faultline_arenas::ledger::Law;
use faultline_arenas::program::settings::failure_status;
use faultline_kernel::NodeId;
use faultline_kernel::text::fill;

use super::diagnosis::{Diagnosis, Flaw, InjectedFault, LockFate, Retry, diagnose};
use crate::Timeline;
use crate::own_code::program::{Raised, gap};
use crate::words::narrate::{list, spoken_names};
use crate::words::{Lang, Text};

/// Formats a gap, such as `Cannot tell: line 7: Redis.scan() is not simulated`.
pub fn cannot_tell(lang: Lang, gap: &Raised) -> String {
    let words = match gap.line {
        0 => Text::new("Cannot tell: {1}", "无法判断：{1}"),
        _ => Text::new("Cannot tell: line {0}: {1}", "无法判断：第 {0} 行：{1}"),
    };
    fill(words.say(lang), &[&gap.line.to_string(), &gap.error])
}

/// Says what a run's gap means for its verdict. Returns `None` if it has no gap.
pub fn note_on_gap(lang: Lang, run: &Timeline) -> Option<String> {
    let gap = gap(run)?;
    if run.certain_harm().is_none() {
        return Some(cannot_tell(lang, &gap));
    }
    let words = Text::new(
        "The harm is done before line {}. What follows says nothing about the real program: {}",
        "损害在执行到第 {} 行之前已经发生。之后的步骤不能代表真实的程序：{}",
    );
    Some(fill(words.say(lang), &[&gap.line.to_string(), &gap.error]))
}

/// Describes the faults that break `law`, the program's flaw, and the cure. Returns an empty list if the run has no
/// Python program or cannot be diagnosed.
pub fn advice(lang: Lang, run: &Timeline, law: Law) -> Vec<String> {
    let Some(found) = diagnose(run, law) else { return Vec::new() };
    let takes = fill(
        Text::new("It takes {}.", "触发条件：{}。").say(lang),
        &[describe_faults(lang, run, &found)],
    );
    let (_, flaw, cure) = flaw(lang, &found);
    let cure = fill(Text::new("Cure: {}", "修复：{}").say(lang), &[cure.say(lang)]);
    let what: Vec<String> =
        [unanswered(lang, run, &found), retry(lang, &found), lock(lang, &found), Some(flaw)]
            .into_iter()
            .flatten()
            .collect();
    vec![takes, what.join(Text::new(" ", "").say(lang)), cure]
}

/// The flaw of a user's worker, as the headline of an explanation names it.
pub struct WorkerFlaw {
    pub name: Text,
    pub line: u32,
    pub sentence: String,
    /// The last step in which a server handled a request from that line.
    pub handled: Option<usize>,
}

impl WorkerFlaw {
    /// Finds the flaw that breaks `law`. Returns `None` if the run has no Python worker or cannot be diagnosed.
    pub fn of(lang: Lang, run: &Timeline, law: Law) -> Option<WorkerFlaw> {
        let found = diagnose(run, law)?;
        let (en, zh) = match found.flaw {
            Flaw::NoKey(_) => ("no idempotency key", "没有幂等键"),
            Flaw::OtherKey(_) => ("new key on a retry", "重试时换了幂等键"),
            Flaw::ReadWithoutToken(_) => ("unfenced read", "查询没带栅栏令牌"),
            Flaw::KeyForgotten(_) | Flaw::LeaseOutlivesKey(_) => {
                ("expired idempotency key", "幂等键过期")
            }
            Flaw::SharedByOrders(_) | Flaw::KeyReused(_) => ("reused key", "键被复用"),
            Flaw::ReturnsUnpaid(_) => ("success without a charge", "未扣款就返回成功"),
            Flaw::EndlessLock(_) => ("lock without expiry", "锁没有过期时间"),
            Flaw::Hangs(_) => ("no time-out", "没有超时"),
            Flaw::Raises(_) | Flaw::NeverDone(_) => {
                ("retry that cannot succeed", "重试永远无法成功")
            }
        };
        let (line, sentence, _) = flaw(lang, &found);
        let handled = super::diagnosis::last_request_from(run, law, line);
        Some(WorkerFlaw { name: Text::new(en, zh), line, sentence, handled })
    }
}

/// Describes the faults that break the law, such as `a pause of worker-a that is longer than the lease`.
pub(super) fn describe_faults(lang: Lang, run: &Timeline, found: &Diagnosis) -> String {
    let names = spoken_names(lang, run.world());
    let name = |node: NodeId| &*names[node.index()];
    let outlasts = found.lock == LockFate::Expired && !matches!(found.flaw, Flaw::EndlessLock(_));
    let fault = |fault: &InjectedFault| {
        let (words, one, other) = match *fault {
            InjectedFault::Lost(from, to) => {
                (Text::new("one lost message ({} → {})", "丢失一条消息（{} → {}）"), from, to)
            }
            InjectedFault::Late(from, to) => {
                (Text::new("one late message ({} → {})", "一条消息迟到（{} → {}）"), from, to)
            }
            InjectedFault::Duplicate(from, to) => {
                (Text::new("one duplicated message ({} → {})", "一条消息重复（{} → {}）"), from, to)
            }
            InjectedFault::Cut(from, to) => {
                (Text::new("one cut link ({} → {})", "一条链路中断（{} → {}）"), from, to)
            }
            InjectedFault::Crash(node) => {
                (Text::new("one crash of {0}", "{0} 崩溃一次"), node, node)
            }
            InjectedFault::Clock(node) => {
                (Text::new("a wrong clock at {0}", "{0} 的时钟不准"), node, node)
            }
            InjectedFault::Pause(node) if matches!(found.flaw, Flaw::KeyForgotten(_)) => (
                Text::new(
                    "a pause of {0} that outlasts the idempotency key",
                    "{0} 暂停，且时间超过幂等键的有效期",
                ),
                node,
                node,
            ),
            InjectedFault::Pause(node) if outlasts => (
                Text::new(
                    "a pause of {0} that is longer than the lease",
                    "{0} 暂停，且时间超过租约",
                ),
                node,
                node,
            ),
            InjectedFault::Pause(node) => {
                (Text::new("one pause of {0}", "{0} 暂停一次"), node, node)
            }
        };
        fill(words.say(lang), &[name(one), name(other)])
    };
    let symptom = match found.unanswered.as_ref().map(|(_, timer)| &**timer) {
        Some(timer) if timer.starts_with("reset") => {
            Text::new("{}, seen as a connection reset", "{}，表现为连接被重置")
        }
        Some(timer) if timer.starts_with("refused") => {
            Text::new("{}, seen as refused connections", "{}，表现为连接被拒绝")
        }
        Some(timer) if timer.starts_with("server-error") => {
            Text::new("{}, seen as an HTTP error", "{}，表现为 HTTP 错误")
        }
        _ => Text::new("{}", "{}"),
    };
    let status = failure_status(&run.setup().settings).filter(|it| *it < 500);
    let is_refused = found.unanswered.as_ref().is_some_and(|it| it.1.starts_with("server-error"));
    if let (Some(status), true, [InjectedFault::Crash(node)]) =
        (status, is_refused, &found.faults[..])
    {
        let words = Text::new(
            "a refusal with HTTP {0}, which the run shows as a crash of {1}",
            "请求被 HTTP {0} 拒绝（在运行中表示为 {1} 崩溃）",
        );
        return fill(words.say(lang), &[&status.to_string(), name(*node)]);
    }
    match &found.faults[..] {
        [] => Text::new("no fault at all", "不需要任何故障").say(lang).to_owned(),
        faults => {
            fill(symptom.say(lang), &[list(lang, &faults.iter().map(fault).collect::<Vec<_>>())])
        }
    }
}

fn unanswered(lang: Lang, run: &Timeline, found: &Diagnosis) -> Option<String> {
    let (line, timer) = found.unanswered.as_ref()?;
    let words = if timer.starts_with("reset") {
        Text::new("The connection of line {0} is reset.", "第 {0} 行的连接被重置。")
    } else if timer.starts_with("refused") {
        Text::new("Redis refuses the connection of line {0}.", "Redis 拒绝了第 {0} 行的连接。")
    } else if timer.starts_with("server-error") {
        Text::new(
            "Line {0} gets the HTTP error {1}, which says nothing about the charge.",
            "第 {0} 行收到 HTTP {1} 错误，无法得知是否已扣款。",
        )
    } else {
        Text::new(
            "Line {0} times out, though its request may still take effect.",
            "第 {0} 行超时，但请求仍可能生效。",
        )
    };
    let status = failure_status(&run.setup().settings).unwrap_or_default();
    Some(fill(words.say(lang), &[line.to_string(), status.to_string()]))
}

fn retry(lang: Lang, found: &Diagnosis) -> Option<String> {
    let (words, line, error) = match found.retry.as_ref()? {
        Retry::Raised(Raised { line, error }) => (
            Text::new(
                "After the charge, line {0} raises “{1}”, so the gateway asks again.",
                "扣款之后，第 {0} 行抛出“{1}”，于是网关再次请求。",
            ),
            line,
            &**error,
        ),
        Retry::NotPaid(line) => (
            Text::new(
                "After line {0}, pay(order) returns False, though the bank has charged, so the gateway asks again.",
                "银行已经扣款，pay(order) 却在第 {0} 行之后返回 False，于是网关再次请求。",
            ),
            line,
            "",
        ),
    };
    Some(fill(words.say(lang), &[&line.to_string(), error]))
}

fn lock(lang: Lang, found: &Diagnosis) -> Option<String> {
    let words = match found.lock {
        LockFate::Forgotten => Text::new(
            "Redis forgets its keys in the crash; the setting persistence decides that.",
            "Redis 崩溃后丢失了键；这取决于 persistence 设置。",
        ),
        _ if !matches!(found.flaw, Flaw::NoKey(_)) => return None,
        LockFate::NeverTaken => {
            Text::new("No lock in Redis keeps the workers apart.", "Redis 里没有锁把 worker 隔开。")
        }
        LockFate::Held => Text::new(
            "The lock is held all the time, and does not prevent it.",
            "锁一直被持有，却没能阻止重复扣款。",
        ),
        LockFate::Expired => Text::new("The lock expires meanwhile.", "锁在此期间过期。"),
        LockFate::Released => Text::new(
            "The lock is released before the second charge.",
            "锁在第二次扣款之前已被释放。",
        ),
        LockFate::Stolen => {
            Text::new("A worker deletes the lock of another.", "一个 worker 删除了别人的锁。")
        }
    };
    Some(words.say(lang).to_owned())
}

const KEY_FORGOTTEN: Text = Text::new(
    "Line {0} charges again after the bank has forgotten the key.",
    "第 {0} 行再次扣款时，银行已经清除了幂等键。",
);

/// Returns the flaw's line, the sentence about it, and its cure.
fn flaw(lang: Lang, found: &Diagnosis) -> (u32, String, Text) {
    let (line, words, cure) = match &found.flaw {
        Flaw::NoKey(line) => (
            line,
            Text::new(
                "Line {0} charges without an idempotency key.",
                "第 {0} 行扣款时没有幂等键。",
            ),
            Text::new(
                "give every charge of an order the same key, as key=f\"order-{order}\" or in the header Idempotency-Key. No lock alone is enough.",
                "同一个订单的每次扣款都带同一个幂等键，写在 key=f\"order-{order}\" 或 Idempotency-Key 请求头里。只靠锁是不够的。",
            ),
        ),
        Flaw::OtherKey(line) => (
            line,
            Text::new(
                "Line {0} charges again with another idempotency key.",
                "第 {0} 行再次扣款时换了一个幂等键。",
            ),
            Text::new(
                "make the key from the order alone, not from an attempt, a clock, a process or chance.",
                "幂等键只由订单决定，不要包含重试次数、时间、进程号或随机数。",
            ),
        ),
        Flaw::ReadWithoutToken(line) => (
            line,
            Text::new(
                "Line {0} asks the bank without the token, so the bank does not learn that the old holder is too late.",
                "第 {0} 行查询银行时没带令牌，银行因此不知道旧的持锁者已经过期。",
            ),
            Text::new(
                "send the token with every request to the bank, also with the question whether the order is paid.",
                "发给银行的每个请求都要带上令牌，查询是否已付款时也不例外。",
            ),
        ),
        Flaw::KeyForgotten(line) => (
            line,
            KEY_FORGOTTEN,
            Text::new(
                "before a late retry, ask the bank whether the order is paid. A charge that is itself held up for a day still gets through, so reconcile with the bank’s statement.",
                "隔了很久再重试时，先向银行查询订单是否已付款。扣款请求本身滞留一天，仍会重复扣款，所以还要与银行对账。",
            ),
        ),
        Flaw::LeaseOutlivesKey(line) => (
            line,
            KEY_FORGOTTEN,
            Text::new(
                "keep leases far shorter than a day, or ask the bank whether the order is paid.",
                "租约要远短于一天，或者先向银行查询订单是否已付款。",
            ),
        ),
        Flaw::SharedByOrders(line) => (
            line,
            Text::new(
                "After line {0}, pay takes one order for paid because the other one is.",
                "第 {0} 行之后，pay 因为另一个订单已付款，就把这个订单也当成已付款。",
            ),
            Text::new(
                "put the order’s whole number into every key and marker, with no digit beside it, and keep no result in a variable for the next order.",
                "每个幂等键和标记里都要带上完整的订单号，且前后不要紧挨数字；也不要把上一个订单的结果留在变量里。",
            ),
        ),
        Flaw::ReturnsUnpaid(line) => (
            line,
            Text::new(
                "After line {0}, pay returns although the order is not charged.",
                "第 {0} 行之后，订单还没扣款，pay 就正常返回了。",
            ),
            Text::new(
                "return False or raise unless the bank has confirmed the charge, and mark an order as done only after that.",
                "银行没有确认扣款时，返回 False 或抛出异常；确认之后再把订单标记为完成。",
            ),
        ),
        Flaw::EndlessLock(line) => (
            line,
            Text::new(
                "The key that line {0} sets is never free again, or only after weeks.",
                "第 {0} 行写入的键再也不会被释放，或者要等几个星期。",
            ),
            Text::new(
                "set the key and a short expiry in one command, as set(name, token, nx=True, ex=30). A later set() needs keepttl=True.",
                "用一条命令同时写入键和较短的过期时间，例如 set(name, token, nx=True, ex=30)；之后再 set() 要加 keepttl=True。",
            ),
        ),
        Flaw::Hangs(line) => (
            line,
            Text::new("Line {0} waits for ever.", "第 {0} 行会一直等下去。"),
            Text::new("give the call a time-out.", "给这个调用加上超时。"),
        ),
        Flaw::KeyReused(line) => (
            line,
            Text::new(
                "The bank refuses line {0}: its key was used before, for another request.",
                "银行拒绝了第 {0} 行的请求：这个幂等键之前用在了另一个请求上。",
            ),
            Text::new(
                "send the same body whenever an order is tried again, without times or random values, and give each order its own key.",
                "同一个订单重试时发送完全相同的请求体，不要带时间或随机值；每个订单使用自己的幂等键。",
            ),
        ),
        Flaw::Raises(Raised { line, .. }) => (
            line,
            Text::new("Line {0} raises {1}", "第 {0} 行抛出 {1}"),
            Text::new(
                "make sure that a later try can get past this line.",
                "保证之后的重试能通过这一行。",
            ),
        ),
        Flaw::NeverDone(line) => (
            line,
            Text::new("No try gets further than line {0}.", "每次尝试都止步于第 {0} 行。"),
            Text::new(
                "let a later try succeed, whatever an earlier one has left behind.",
                "不论之前的尝试留下了什么，都要让后来的尝试能够成功。",
            ),
        ),
    };
    let error = if let Flaw::Raises(raised) = &found.flaw { &*raised.error } else { "" };
    (*line, fill(words.say(lang), &[&line.to_string(), error]), cure)
}
