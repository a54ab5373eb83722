//! The answer about a transfer, in words.

use faultline_arenas::commit::event::TIMES_OUT;
use faultline_arenas::commit::series;
use faultline_arenas::ledger::{Booked, Law, Payment, Settlement};
use faultline_arenas::program::transfer::{MOST_ASKS, NEXT};
use faultline_checker::Why;
use faultline_kernel::Action;

use super::cost::OUTAGE;
use super::outage::{LONGEST_DAYS, MOST_TIME_OUTS};
use super::plan::{ONE_FAULT_WINDOW, TWO_FAULTS_WINDOW};
use super::{Conclusion, TransferAnswer, TransferCost, series_words};
use crate::judge::answer::never_ran;
use crate::judge::cannot_tell;
use crate::own_code::blame::damaged;
use crate::run::instruction::Rule;
use crate::words::narrate::{phrase, span, spoken_names, times};
use crate::words::{Lang, Text, say};
use crate::{Instruction, Timeline};

/// The space between two sentences.
const SPACE: Text = Text::new(" ", "");

const ONE_SEQUENCE: Text =
    Text::new("Only one sequence of random values was tried.", "随机值只试了一种序列。");

impl TransferAnswer {
    /// Gives the answer in one line.
    pub fn headline(&self, lang: Lang) -> String {
        let text = match &self.conclusion {
            Conclusion::Passes { .. } => Text::new("Every check passes.", "全部检查通过。"),
            Conclusion::Breaks { law, .. } => {
                let damage = self.run.as_ref().and_then(|run| damage_in(lang, run, *law));
                return damage.unwrap_or_else(|| law.breach.say(lang).to_owned());
            }
            Conclusion::Series(failure) => return series_words::headline(lang, failure),
            Conclusion::Error(error) if error.line == 0 => return error.error.clone(),
            Conclusion::Error(error) => {
                return say(
                    lang,
                    "Line {}: {}",
                    "第 {} 行：{}",
                    &[&error.line.to_string(), &error.error],
                );
            }
            Conclusion::Gap(gap) => return cannot_tell(lang, gap),
            Conclusion::CutOff(_) => {
                Text::new("Cannot tell: some runs were cut off.", "无法判断：有些运行被截断了。")
            }
            Conclusion::Unfinished(_) => {
                Text::new("Cannot tell: the search did not finish.", "无法判断：搜索没有完成。")
            }
        };
        text.say(lang).to_owned()
    }

    /// Says why the program fails, or what it has survived. Returns an empty string if the headline says all.
    pub fn sentence(&self, lang: Lang) -> String {
        let is_failure = matches!(self.conclusion, Conclusion::Breaks { .. });
        let setting =
            self.run.iter().filter(|_| is_failure).flat_map(|run| circumstances(lang, run));
        let sentences: Vec<String> = [self.cause(lang)].into_iter().chain(setting).collect();
        sentences.join(SPACE.say(lang))
    }

    fn cause(&self, lang: Lang) -> String {
        let text = match &self.conclusion {
            Conclusion::Passes { .. } => Text::new(
                "In every run within the bounds, the money moves once or not at all, and Alice is told which.",
                "在搜索范围内的每次运行中，钱要么只转一次，要么不转，Alice 得到的答复也与事实一致。",
            ),
            Conclusion::Breaks { blame: Some(blame), .. } => {
                return say(lang, "{}.", "{}。", &[&phrase(lang, &blame.cause)]);
            }
            Conclusion::Breaks { law, .. } => {
                return say(
                    lang,
                    "The run breaks the law “{}”.",
                    "这次运行违反了不变量“{}”。",
                    &[law.title.say(lang)],
                );
            }
            Conclusion::Series(failure) => {
                return series_words::sentences(lang, failure).join(SPACE.say(lang));
            }
            Conclusion::Error(_)
            | Conclusion::Gap(_)
            | Conclusion::Unfinished(Why::Stopped | Why::OutsideBounds) => return String::new(),
            Conclusion::CutOff(_) => Text::new(
                "They were too long to follow to their end. Look for a loop that never ends.",
                "这些运行太长，没能执行到结束。请检查是否有死循环。",
            ),
            Conclusion::Unfinished(_) => Text::new(
                "The program has more states than the limit allows. Use fewer counters, calls and writes.",
                "程序的状态数超出了上限。请减少计数器、调用和写入。",
            ),
        };
        text.say(lang).to_owned()
    }

    /// Lists a pass's cost, bounds and assumptions, one paragraph each. Any other answer has none.
    pub fn notes(&self, lang: Lang) -> Vec<String> {
        let (Conclusion::Passes { cost, coverage, has_refusals }, Some(run)) =
            (&self.conclusion, &self.run)
        else {
            return Vec::new();
        };
        let mut notes = vec![cost.say(lang), search_bounds(lang, *has_refusals)];
        notes.extend(further_bounds(lang));
        notes.extend(run.setup().assumptions().iter().map(|assumed| assumed.say(lang).to_owned()));
        notes.extend(never_ran(lang, coverage));
        notes.extend(coverage.uses_random.then(|| ONE_SEQUENCE.say(lang).to_owned()));
        notes
    }
}

/// Describes the bounds of all checks.
pub fn bounds(lang: Lang, has_refusals: bool) -> String {
    let [outages, transfers] = further_bounds(lang);
    say(lang, "{} {} {}", "{}{}{}", &[&search_bounds(lang, has_refusals), &outages, &transfers])
}

/// Describes the bounds of the outages, and of the transfers that follow one another.
fn further_bounds(lang: Lang) -> [String; 2] {
    let outages = say(
        lang,
        "One bank may also stay down from any call on: until your code gives up, but at most for {} time-outs or {} days. \
         The gateway then keeps asking.",
        "一家银行也可能从任意一次调用起持续宕机，直到你的代码放弃，最多 {} 次超时或 {} 天。期间网关会一直重试。",
        &[&MOST_TIME_OUTS.to_string(), &LONGEST_DAYS.to_string()],
    );
    let transfers = say(
        lang,
        "With at most one fault, a second transfer follows the first. Without faults, {} ids of 1 to 19 digits run in turn, \
         with one restart. A bank that refuses does so up to {} times in a row.",
        "至多一次故障时，第一笔转账之后还会有第二笔。无故障时，还会依次尝试 {} 个 1 到 19 位的 id，中间重启一次。会拒绝的银行最多连续拒绝 {} 笔。",
        &[&series::ID_COUNT.to_string(), &series::IN_A_ROW.to_string()],
    );
    [outages, transfers]
}

fn search_bounds(lang: Lang, has_refusals: bool) -> String {
    let worlds = if has_refusals {
        Text::new("Either bank may also refuse.", "此外，任一家银行都可能拒绝。")
    } else {
        Text::new("No bank refuses.", "银行不会拒绝。")
    };
    say(
        lang,
        "Bounds: one fault that ends within the first {}, or two within the first {}. A fault is a crash and restart of your code or a bank, \
         or a lost, late or doubled message. The gateway asks every 10 s. {}",
        "搜索范围：在前 {}内结束的一次故障，或在前 {}内结束的两次故障。故障指你的代码或银行崩溃后重启，或消息丢失、迟到、重复。网关每 10 秒重试一次。{}",
        &[&span(lang, ONE_FAULT_WINDOW), &span(lang, TWO_FAULTS_WINDOW), worlds.say(lang)],
    )
}

impl TransferCost {
    fn say(self, lang: Lang) -> String {
        let locks = if self.locked.is_zero() && self.locked_in_outage.is_zero() {
            say(lang, "No account is locked.", "不锁定账户。", &[])
        } else {
            let [usual, in_outage, outage] =
                [self.locked, self.locked_in_outage, OUTAGE].map(|time| span(lang, time));
            say(
                lang,
                "An account is locked for {0}, or for {1} if a bank is down for the first {2}.",
                "账户锁定 {0}；如果一家银行在前 {2}宕机，则锁定 {1}。",
                &[&usual, &in_outage, &outage],
            )
        };
        let [messages, writes, log_writes] =
            [self.messages, self.writes, self.log_writes].map(|count| count.to_string());
        say(
            lang,
            "Cost without faults: {} messages and {} disk writes, {} of them to your log. {}",
            "无故障时的开销：{} 条消息，{} 次写盘（其中 {} 次写日志）。{}",
            &[&messages, &writes, &log_writes, &locks],
        )
    }
}

/// Names what a failing run needs that its lines do not show: a long outage, or a second transfer.
fn circumstances(lang: Lang, run: &Timeline) -> Vec<String> {
    let (changed, mut sentences) = (run.setup().settings.changed(), Vec::new());
    let has = |name| changed.iter().any(|setting| setting.name == name);
    if has(MOST_ASKS.name)
        && let Some(Rule { instruction: Instruction::Do(crash), lasts: Some(lasts), .. }) =
            run.rules().last()
        && let Action::Crash { node, .. } | Action::CrashSending { node, .. } = crash
    {
        let bank = &spoken_names(lang, run.world())[node.index()];
        let time_outs = run.index().events().iter().filter(|(_, event)| *event.verb == TIMES_OUT);
        let times = times(lang, time_outs.count() as u32);
        sentences.push(say(
            lang,
            "{} was down for {}, and your code timed out {}.",
            "{} 宕机了 {}，你的代码超时了{}。",
            &[bank, &span(lang, *lasts), &times],
        ));
    }
    if has(NEXT.name) {
        sentences.push(say(
            lang,
            "Transfer 8 came after transfer 7: check what that left in your variables and log.",
            "转账 #8 在转账 #7 之后执行：请检查前一笔在变量和日志里留下了什么。",
            &[],
        ));
    }
    sentences
}

/// Describes what a run that breaks `law` does to the two customers. Names the transfer if there are two.
fn damage_in(lang: Lang, run: &Timeline, law: Law) -> Option<String> {
    // The rest of the run may undo a second booking, or add a third.
    let breach = run.index().broken_at(law).map_or(run.len(), |step| step as usize);
    let step = if law == Law::A_TRANSFER_HAPPENS_ONCE { breach } else { run.len() };
    let (id, books) =
        (damaged(run.branch().world(breach).books())?.id, run.branch().world(step).books());
    let text = damage(books.payments.iter().find(|transfer| transfer.id == id)?, law).say(lang);
    Some(match books.payments.len() {
        1 => text.to_owned(),
        _ => say(lang, "Transfer {}: {}", "转账 #{}：{}", &[&id.to_string(), text]),
    })
}

fn damage(transfer: &Payment, law: Law) -> Text {
    let debits = transfer.booked(Booked::Done).filter(|booking| booking.amount.0 < 0).count();
    let credits = transfer.booked(Booked::Done).count() - debits;
    match (debits, credits, transfer.settlement) {
        (2.., ..) => Text::new("Alice pays twice.", "Alice 被重复扣款。"),
        (_, 2.., _) => Text::new("Bob is paid twice.", "Bob 被重复入账。"),
        (1, 0, _) => Text::new("Alice pays, and Bob gets nothing.", "Alice 扣了款，Bob 却没收到。"),
        (0, 1, _) => {
            Text::new("Bob is paid, and Alice pays nothing.", "Bob 收到了钱，Alice 却没扣款。")
        }
        (.., Settlement::NotSubmitted | Settlement::Open | Settlement::GivenUp) => {
            Text::new("Alice never gets an answer.", "Alice 一直等不到结果。")
        }
        (1, 1, Settlement::Declined) => Text::new(
            "Alice is told “declined”, but she has paid.",
            "Alice 被告知转账失败，钱却转走了。",
        ),
        (0, 0, Settlement::Acknowledged) => Text::new(
            "Alice is told “done”, but Bob gets nothing.",
            "Alice 被告知转账成功，Bob 却没收到。",
        ),
        _ if law == Law::A_DECLINE_HAS_A_REASON => {
            Text::new("The transfer is declined for no reason.", "转账被无故拒绝。")
        }
        _ if law.is_of_the_end => {
            Text::new("An account stays locked for ever.", "有账户被一直锁住。")
        }
        _ => Text::new(
            "For a while, the accounts contradict Alice’s answer.",
            "有一段时间，账目与 Alice 得到的答复不符。",
        ),
    }
}
