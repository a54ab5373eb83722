//! The reasons to withhold “safe” from a program in which a search has found nothing.

use super::settings::FAR_ORDERS;
use super::{Coverage, Program};
use crate::python::suspects::{Cause, Environment, Reason, Suspect};
use crate::text::Text;

/// A line of which a search proves too little.
#[derive(Clone, Debug)]
pub(crate) struct Doubt {
    pub line: u32,
    /// The reason and the remedy.
    pub why: Text,
    /// The values for the places in `why`.
    pub details: Vec<String>,
}

impl Doubt {
    pub(crate) fn new(line: u32, why: Text) -> Doubt {
        Doubt { line, why, details: Vec::new() }
    }
}

/// Two keys that differ in fewer letters, and do not name their orders, are the same for some other two orders.
const ENOUGH_LETTERS: usize = 12;

const MISTAKES: [&str; 8] = [
    "AttributeError",
    "IndexError",
    "KeyError",
    "NameError",
    "TypeError",
    "UnboundLocalError",
    "ValueError",
    "ZeroDivisionError",
];

const SHORT_KEY: Text = Text::new(
    "this is not known to keep the order’s whole number, so two orders may get the same key or marker. Put the whole number \
     into it, or at least 16 digits of its hash",
    "无法确认这里保留了完整的订单号，因此两个订单可能得到相同的幂等键或标记。请带上完整的订单号，或至少 16 位哈希",
);

const OTHER_TERMS: Text = Text::new(
    "the same key goes out with another amount or body at another time or worker, and the bank refuses such a retry. Make the \
     whole request from the order alone",
    "同一个幂等键，在不同时间或不同 worker 上带着不同的金额或请求体，银行会拒绝这样的重试。请让整个请求只由订单决定",
);

const LOST_SCRIPT: Text = Text::new(
    "a Redis that restarts forgets its scripts, and that is not simulated. Use register_script(), which loads a script again",
    "Redis 重启后会忘掉已加载的脚本，而这一点没有模拟。请改用 register_script()，它会自动重新加载",
);

const LONG_WAIT: Text = Text::new(
    "this line, or a task or thread beside it, waits for more than an hour, and the search may not have seen what pay \
     reports after that. Wait less, and return False",
    "这一行或与它并发的任务、线程要等待一小时以上，而搜索未必见过 pay 在那之后报告什么。请缩短等待，超时后返回 False",
);

const OTHER_ENVIRONMENT: Text = Text::new(
    "the search finds nothing with the default of this setting, but with another value a law breaks or a line is not \
     simulated. Make that value the default to see the run, or remove it",
    "这项配置取默认值时，搜索没有发现问题；但取另一个值时，有不变量被违反，或有代码无法模拟。请把那个值设为默认值以查看过程，或者删掉它",
);

const UNTRIED_ENVIRONMENTS: Text = Text::new(
    "this setting chooses between ways, and only a search with time tries its other values. Search with time, or remove it",
    "这项配置决定走哪条路径，而只有带时间的搜索才会尝试它的其他取值。请改用带时间的搜索，或者删掉它",
);

const MIXED_ENVIRONMENTS: Text = Text::new(
    "workers with different values of this setting, as during a deployment, may both charge an order. Send the same \
     idempotency key with every value",
    "这项配置取值不同的 worker（例如发布期间）可能各扣一次款。请在每种取值下都发送同一个幂等键",
);

/// Makes a text with the name of a suspect's cause in its middle.
macro_rules! by_cause {
    ($suspect:expr, $en:literal, $en_end:literal, $zh:literal, $zh_end:literal) => {{
        macro_rules! with {
            ($name:literal, $zh_name:literal) => {
                Text::new(concat!($en, $name, $en_end), concat!($zh, $zh_name, $zh_end))
            };
        }
        match $suspect.cause() {
            Cause::Order => with!("a fact about the order’s number", "订单号的某种特征"),
            Cause::Clock => with!("a clock", "时钟"),
            Cause::Counter => with!(
                "a counter, a loop or an amount that was stored",
                "计数器、循环或存下来的数量"
            ),
            Cause::Chance => with!(
                "chance, the process, the host or its time zone",
                "随机数、所在进程、主机或其时区"
            ),
            Cause::Setting => with!("the environment", "环境变量或文件"),
            Cause::History => with!(
                "the order of a set, or an earlier answer, exception, expiry or call",
                "集合的遍历顺序，或之前的答复、异常、键的过期、调用"
            ),
        }
    }};
}

fn words(suspect: Suspect) -> Text {
    match suspect.reason() {
        Reason::Charges | Reason::FeedsCharge => Text::new(
            "this may charge or change a charge, and no search with faults ran it. Make it run, or remove it",
            "这一行可能扣款或改变扣款请求，但带故障的搜索从未执行到它。请让它能执行到，或者删掉",
        ),
        Reason::Succeeds => Text::new(
            "the search never took this way, on which pay may report success. Raise or return False here, or remove it",
            "搜索从未走过这条路径，而 pay 可能由此报告成功。请在这里抛出异常或返回 False，或者删掉",
        ),
        Reason::Refuses => Text::new(
            "this never ran, and a marker, a counter, the date or the order’s number may lead here with every try. Let a later try succeed",
            "这一行从未执行，而标记、计数器、日期或订单号可能让每次重试都走到这里。请让之后的重试能够成功",
        ),
        Reason::Rare => Text::new(
            "this runs only for some orders, dates or counts, and the search has not seen it succeed. If it raises, such orders \
             are never paid. Make it run, or move it out of pay",
            "这一行只在某些订单、日期或计数下执行，而搜索没有见到它成功执行。如果它抛出异常，这些订单就永远付不了款。请让它能执行到，或者把它移出 pay",
        ),
        Reason::Renews => Text::new(
            "other orders, or tries that are turned down, also renew this expiry, so a claim may never end while they come. \
             Give each order a key, and set the expiry only with it, as set(name, value, nx=True, ex=60) does",
            "别的订单或被拒绝的重试也会刷新这里的过期时间，只要它们不断到来，占用就可能永远不过期。请给每个订单单独的键，并且只在创建时设置过期时间，例如 set(name, value, nx=True, ex=60)",
        ),
        Reason::Sampled => by_cause!(
            suspect,
            "whether, when or how an order is charged or reported paid depends on ",
            ", and the search tries only some values. Do not let it decide that",
            "订单是否、何时、如何扣款或报告成功，取决于",
            "，而搜索只尝试了部分取值。请不要让它决定这些"
        ),
        Reason::KeyVaries | Reason::KeyExpires | Reason::SharesSetting => by_cause!(
            suspect,
            "the idempotency key may depend on ",
            ", so a retry may have another. Make the key from the order alone",
            "幂等键可能取决于",
            "，重试时可能变成另一个。请让幂等键只由订单决定"
        ),
        Reason::CutsOrder => SHORT_KEY,
        Reason::HidesKey => Text::new(
            "this sends an idempotency key, and Faultline cannot see what it is made from. Write the name of its header or \
             field beside its value",
            "这里发送了幂等键，但看不出它是由什么生成的。请把请求头或字段的名字直接写在值的旁边",
        ),
        Reason::LastTry => Text::new(
            "pay may report success when its tries are used up, and the search may not have got that far. Raise or return \
             False after the last try",
            "重试次数用完后 pay 可能报告成功，而搜索未必走到了那一步。请在最后一次重试之后抛出异常或返回 False",
        ),
        Reason::MayLeak => Text::new(
            "this takes a lock, a connection or a place in a queue. If it is not given back, a later order fails or waits for \
             ever, and the search has only three. Use a with statement, or give it back in the first line of finally",
            "这里占用了进程内的锁、连接或队列名额。如果没有归还，后面的订单就会失败或一直等下去，而搜索只有三个订单。请用 with 语句，或在 finally 的第一行归还",
        ),
        Reason::MayRaise => Text::new(
            "this may raise or block for some orders or dates, or after many orders, and the search tries only a few. Such an order \
             might never be paid. Let nothing here depend on the order’s number, the date or earlier orders",
            "对某些订单或日期，或者处理了很多订单之后，这一行可能抛出异常或造成阻塞，而搜索只尝试了少数情况；这样的订单可能永远付不了款。请不要让这里依赖订单号、日期或之前的订单",
        ),
        Reason::CounterRestarts | Reason::LoneCounterRestarts => Text::new(
            "after a crash of Redis this counter may begin again, and the bank then refuses its tokens for long. Count per \
             order, or use an idempotency key",
            "Redis 崩溃后这个计数器可能从头开始，之后银行会长时间拒绝它发出的令牌。请按订单分别计数，或改用幂等键",
        ),
        Reason::Swallows => Text::new(
            "this swallows exceptions on the way to success, and no line shows which of them the search has met. Catch each \
             kind in an except of its own, and raise or return False unless the order is paid",
            "这里在通往成功的路径上吞掉了异常，而看不出搜索遇到过其中哪些。请用单独的 except 捕获每一种异常，订单未付款时抛出异常或返回 False",
        ),
        Reason::Remembers => Text::new(
            "pay may report success, or wait for ever, because of what another order or another number has left here. Keep \
             each order’s state under its whole number, with no digit beside it and no other number in that place",
            "pay 可能因为别的订单或别的数字留在这里的状态而报告成功或一直等下去。请把每个订单的状态存在完整的订单号下，订单号前后不要紧挨数字，也不要在同一处存放其他数字",
        ),
        Reason::Unknown => Text::new(
            "a charge or its result depends on a package, a Lua script, a Redis command or a part of the bank’s answer, and \
             the search may not have seen all that it can be. Make the key from the order alone, and let only the bank’s \
             status or a plain marker decide on success",
            "扣款或其结果取决于某个包、Lua 脚本、Redis 命令或银行答复中的某一部分，而搜索未必见过它所有可能的取值。请让幂等键只由订单决定，是否成功只看银行的状态或简单的标记",
        ),
        Reason::SharedByThreads | Reason::StartsThread => Text::new(
            "threads charge at once or share what a charge depends on, and only one of their orders is tried. Charge from \
             one thread",
            "多个线程同时扣款，或共享了扣款依赖的数据，而搜索只尝试了一种线程顺序。请只在一个线程里扣款",
        ),
        Reason::TooLarge => Text::new(
            "the program is too large to analyse. Keep only pay and what it calls",
            "程序太大，无法分析。请只保留 pay 和它调用的代码",
        ),
        Reason::Unseen => Text::new(
            "code that decides a charge is loaded here, and the search cannot see which of its lines ran. Move it into \
             this file",
            "这里加载的代码会影响扣款，但搜索看不到其中哪些行执行过。请把它移到这个文件里",
        ),
    }
}

impl Program {
    /// Lists the lines that read a setting for the idempotency key, which all workers are taken to share.
    pub(crate) fn shared_settings(&self) -> Vec<u32> {
        let all = self.analysis().suspects.iter().filter(|it| it.reason() == Reason::SharesSetting);
        all.map(|it| it.line()).collect()
    }

    /// Doubts a program because a search in its environment has found a breach or a gap. Nobody knows whether anybody uses
    /// that environment.
    pub(crate) fn doubt_environment(&self) -> Option<Doubt> {
        Some(Doubt::new(self.line_of_setting(self.environment())?, OTHER_ENVIRONMENT))
    }

    /// Doubts a program that has other environments, after a search that has not tried them.
    pub(crate) fn doubt_untried_environments(&self) -> Option<Doubt> {
        let line = self.line_of_setting(self.analysis().environments.first()?)?;
        Some(Doubt::new(line, UNTRIED_ENVIRONMENTS))
    }

    /// Finds the first line that names a variable of an environment.
    fn line_of_setting(&self, environment: &Environment) -> Option<u32> {
        let quoted =
            ['"', '\''].map(|it| format!("{it}{}{it}", environment.first().map_or("", |it| &it.0)));
        let line = self.source().lines().position(|line| quoted.iter().any(|it| line.contains(it)));
        (!environment.is_empty()).then(|| line.map_or(0, |it| it as u32 + 1))
    }

    /// Finds a line that runs a script by its hash, unless the program expects that Redis may not know it.
    fn trusts_script_cache(&self) -> Option<u32> {
        let source = self.source().to_ascii_lowercase();
        let code = || source.lines().map(|line| line.split('#').next().unwrap_or_default());
        let line = code().position(|it| it.contains("evalsha"))?;
        (!code().any(|it| it.contains("noscript"))).then_some(line as u32 + 1)
    }
}

impl Coverage {
    /// Tells whether a line has raised an exception that no server is to blame for.
    fn has_mistake_in(&self, line: u32) -> bool {
        MISTAKES.iter().any(|class| self.raised.get(*class).is_some_and(|it| it.contains(&line)))
    }

    /// Finds the most serious doubt about searches with so many faults at once.
    pub(crate) fn doubt(&self, program: &Program, faults: u8) -> Option<Doubt> {
        let far = self.keys.iter().find(|it| FAR_ORDERS.contains(&it.0));
        let names_order = far.is_some_and(|(order, _, key)| {
            key.contains(&order.to_string()) || key.to_lowercase().contains(&format!("{order:x}"))
        });
        let suspect = program.analysis().suspects.iter().find_map(|&suspect| {
            let (reason, line) = (suspect.reason(), suspect.line());
            let counts = match reason {
                Reason::Charges | Reason::FeedsCharge => {
                    self.lines.contains(&line) && !self.ran_with_faults.contains(&line)
                }
                Reason::Succeeds | Reason::Refuses => {
                    self.lines.contains(&line) && !self.ran.contains(&line)
                }
                Reason::Rare => {
                    self.lines.contains(&line) && !self.ran.contains(&line)
                        || self.has_mistake_in(line)
                }
                Reason::HidesKey => !self.keys.is_empty(),
                Reason::KeyExpires => self.changes_key,
                Reason::LoneCounterRestarts => faults > 1,
                Reason::SharesSetting => false,
                Reason::StartsThread => self.charges_at_once.is_some(),
                _ => true,
            };
            counts.then(|| Doubt::new(line, words(suspect)))
        });
        let short = far.zip(self.keys.first()).filter(|(far, first)| {
            let same = far.2.bytes().zip(first.2.bytes()).filter(|(a, b)| a == b).count();
            far.0 != first.0 && !names_order && far.2.len() - same < ENOUGH_LETTERS
        });
        // All workers of a run have the same environment. One key is what makes a mixture safe.
        let other =
            program.analysis().environments.first().filter(|_| self.changes_key || self.omits_key);
        let mixed = other.and_then(|it| program.line_of_setting(it));
        (suspect.or(short.map(|(far, _)| Doubt::new(far.1, SHORT_KEY))))
            .or(mixed.map(|line| Doubt::new(line, MIXED_ENVIRONMENTS)))
            .or(self.changes_terms.map(|line| Doubt::new(line, OTHER_TERMS)))
            .or(self.waits_long.map(|line| Doubt::new(line, LONG_WAIT)))
            .or(program.trusts_script_cache().map(|line| Doubt::new(line, LOST_SCRIPT)))
    }
}
