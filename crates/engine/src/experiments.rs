//! The definitions of the experiments, which are measured over many seeds.

use std::collections::BTreeMap;

use faultline_arenas::cache::event::SHOWS;
use faultline_arenas::call::{Effect, What};
use faultline_kernel::text::Text;

use crate::measure::experiment::{Curve, Experiment};
use crate::{Performance, Timeline};

/// The experiments that measure how a probability depends on a parameter.
pub static CHANCES: [Experiment; 5] = [DOUBLE_CHARGE, LOCK_TRIES, TIME_OUT, OLD_BALANCE, SURVIVAL];

const DOUBLE_CHARGE: Experiment = Experiment {
    name: "double-charge",
    title: Text::new(
        "How long a pause until the customer pays twice?",
        "暂停多久，用户会被扣两次款？",
    ),
    gloss: Text::new(
        "The worker that holds the lock needs 5 s for the order, and pauses once at a random moment, for garbage \
         collection, say. A second worker waits for the lock.",
        "持有锁的 worker 处理订单需要 5 秒，其间在随机时刻暂停一次，例如垃圾回收。另一个 worker 在等这把锁。",
    ),
    finding: Text::new(
        "The lease is the limit: if the pause is as long, about half of the customers pay twice, and a few seconds later all \
         of them. Fencing tokens prevent it.",
        "界限就是租约：暂停与租约一样长时，约一半用户被扣两次款；再长几秒，所有人都会。栅栏令牌可以避免。",
    ),
    x: Text::new("length of the pause, in seconds", "暂停时长（秒）"),
    y: Text::new("chance of a double charge", "重复扣款的概率"),
    points: &[2, 4, 6, 8, 10, 12, 14, 16, 18, 20, 22, 24, 26, 28, 30, 32, 34, 36, 38, 40],
    curves: &[
        Curve {
            name: "lease 10s",
            title: Text::new("lease 10 s", "租约 10 秒"),
            begin: "run lock/redis\nset fencing off\nset lease 10s\n",
            end: "",
        },
        Curve {
            name: "lease 20s",
            title: Text::new("lease 20 s", "租约 20 秒"),
            begin: "run lock/redis\nset fencing off\nset lease 20s\n",
            end: "",
        },
        Curve {
            name: "lease 30s",
            title: Text::new("lease 30 s", "租约 30 秒"),
            begin: "run lock/redis\nset fencing off\nset lease 30s\n",
            end: "",
        },
        Curve {
            name: "fencing",
            title: Text::new("10 s, with fencing", "10 秒，用栅栏令牌"),
            begin: "run lock/redis\nset lease 10s\n",
            end: "",
        },
    ],
    script: "set work 5s\n\
             at 0s submit order 42\n\
             at {50ms..5s} pause worker-a {x}s\n\
             play until quiet\n\
             expect an_order_is_charged_once broken\n",
    happened: as_expected,
    is_logistic: false,
};

const LOCK_TRIES: Experiment = Experiment {
    name: "lock-tries",
    title: Text::new("How many tries until a worker has the lock?", "要申请多少次才能拿到锁？"),
    gloss: Text::new(
        "Four workers want the same lock, or as many as a curve says. The first holds it while it works. The others arrive \
         up to 1 s apart, and ask again about every second. Counted are the tries of the last one.",
        "四个 worker（或曲线标明的数量）申请同一把锁。第一个在处理期间一直持有；其余的相隔最多 1 秒陆续到来，大约每秒\
         重新申请一次。这里统计最后一个 worker 的申请次数。",
    ),
    finding: Text::new(
        "How often a worker has to ask depends on how long the lock is held, hardly on the protocol. More workers do not make \
         it longer: whoever comes after the first finds the order paid, and leaves. A lock that queues takes one try.",
        "要申请几次，取决于锁被持有多久，与协议几乎无关。worker 更多也不会更久：第一个之后的 worker 看到订单已支付，\
         马上就释放。会排队的锁只需申请一次。",
    ),
    x: Text::new("tries", "申请次数"),
    y: Text::new("chance of having the lock", "拿到锁的概率"),
    points: &[1, 2, 3, 4, 5, 6, 7, 8],
    curves: &[
        Curve {
            name: "redis 4s",
            title: Text::new("Redis, held for 4 s", "Redis，持有 4 秒"),
            begin: "run lock/redis\nset work 4s\nset workers 4\n",
            end: FOURTH,
        },
        Curve {
            name: "redis 6s",
            title: Text::new("Redis, held for 6 s", "Redis，持有 6 秒"),
            begin: "run lock/redis\nset work 6s\nset workers 4\n",
            end: FOURTH,
        },
        Curve {
            name: "redis 4s 6 workers",
            title: Text::new("Redis, 4 s, 6 workers", "Redis，4 秒，6 个 worker"),
            begin: "run lock/redis\nset work 4s\nset workers 6\n",
            end: "play until worker-f acquires\n",
        },
        Curve {
            name: "redlock 4s",
            title: Text::new("Redlock, 4 s", "Redlock，4 秒"),
            begin: "run lock/redlock\nset work 4s\nset workers 4\n",
            end: FOURTH,
        },
        Curve {
            name: "row 4s",
            title: Text::new("database row, 4 s", "数据库行，4 秒"),
            begin: "run lock/row\nset work 4s\nset workers 4\n",
            end: FOURTH,
        },
        Curve {
            name: "etcd 4s",
            title: Text::new("etcd, which queues", "etcd（排队）"),
            begin: "run lock/etcd\nset work 4s\nset workers 4\n",
            end: FOURTH,
        },
    ],
    script: "set retry 1s\n\
             set ask-again {100ms..1s}\n\
             at 0s submit order 42\n",
    happened: |run, x| tries(&run.timeline).is_some_and(|tries| tries <= x),
    is_logistic: true,
};

const FOURTH: &str = "play until worker-d acquires\n";

const TIME_OUT: Experiment = Experiment {
    name: "time-out",
    title: Text::new("How long should a queue wait for a worker?", "队列应该等 worker 多久？"),
    gloss: Text::new(
        "A worker needs 50 to 150 s for a top-up. It pauses for up to five minutes, or crashes for good. After the visibility \
         time-out the task goes to another worker, as soon as somebody looks. If that is too soon, the top-up is credited \
         twice. If it is too late, nothing is credited within ten minutes.",
        "worker 处理一笔充值需要 50 到 150 秒。它可能暂停最多五分钟，也可能彻底崩溃。超过可见性超时后，下一次检查时任务会交给\
         另一个 worker。太早，充值会重复入账；太晚，十分钟内都不会入账。",
    ),
    finding: Text::new(
        "There is a good time in between: longer than a pause, and short enough for a second attempt. A task that was \
         acknowledged early is lost whatever the time-out.",
        "中间有一段合适的取值：比暂停长，又来得及再做一次。提前确认的任务，无论超时设多久都会丢失。",
    ),
    x: Text::new("visibility time-out, in seconds", "可见性超时（秒）"),
    y: Text::new("chance within ten minutes", "十分钟内发生的概率"),
    points: &[50, 100, 150, 200, 250, 300, 350, 400, 450, 500, 550, 600, 650, 700],
    curves: &[
        Curve {
            name: "paused",
            title: Text::new("paused: credited twice", "暂停：重复入账"),
            begin: "run queue/celery\nset effect unkeyed\n",
            end: "at {10ms..5s} pause worker-a {0s..300s}\n\
                  play until 600s\n\
                  expect a_top_up_is_credited_once broken\n",
        },
        Curve {
            name: "crashed",
            title: Text::new("crashed: not credited", "崩溃：未入账"),
            begin: "run queue/celery\n",
            end: FOR_GOOD,
        },
        Curve {
            name: "acknowledged early",
            title: Text::new("… acknowledged early", "崩溃：提前确认，未入账"),
            begin: "run queue/celery\nset acknowledge early\n",
            end: FOR_GOOD,
        },
    ],
    script: "set top-ups 1\n\
             set work {50s..150s}\n\
             set visibility-timeout {x}s\n\
             at 0s submit top-ups\n",
    happened: as_expected,
    is_logistic: false,
};

const FOR_GOOD: &str = "at {10ms..5s} crash worker-a\n\
                        play until 600s\n\
                        expect bank credits 0 times\n";

const OLD_BALANCE: Experiment = Experiment {
    name: "old-balance",
    title: Text::new("How often do readers see an old balance?", "读到旧余额的概率有多大？"),
    gloss: Text::new(
        "Alice pays while a slow application server stores her balance in the cache. Somebody looks at the balance at a \
         random moment of the next minute.",
        "alice 付款的同时，一台较慢的应用服务器正把她的余额写入缓存。接下来一分钟内的随机时刻，有人查看余额。",
    ),
    finding: Text::new(
        "An old balance stays until it expires: twice the expiry, twice as many readers see it. Leases keep it out.",
        "旧余额会一直留到过期：过期时间翻倍，读到旧余额的请求也翻倍。租约能避免写入旧余额。",
    ),
    x: Text::new("expiry in the cache, in seconds", "缓存过期时间（秒）"),
    y: Text::new("chance of an old balance", "看到旧余额的概率"),
    points: &[1, 5, 10, 15, 20, 25, 30, 35, 40, 45, 50, 55, 60],
    curves: &[
        Curve {
            name: "slow by 100ms",
            title: Text::new("slow by up to 100 ms", "最多慢 100 毫秒"),
            begin: "run cache/cache-aside\n",
            end: "when database reads pause app-b {0s..100ms}\nplay until quiet\n",
        },
        Curve {
            name: "slow by 10ms",
            title: Text::new("slow by up to 10 ms", "最多慢 10 毫秒"),
            begin: "run cache/cache-aside\n",
            end: "when database reads pause app-b {0s..10ms}\nplay until quiet\n",
        },
        Curve {
            name: "leases",
            title: Text::new("100 ms, with leases", "100 毫秒，用租约"),
            begin: "run cache/leases\n",
            end: "when database reads pause app-b {0s..100ms}\nplay until quiet\n",
        },
    ],
    script: "set payments 1\n\
             set readers 2\n\
             set exptime {x}\n\
             at 0s submit payment 1\n\
             at {0s..20ms} show balance 1\n\
             at {1s..60s} show balance 2\n",
    happened: |run, _| shows_old(&run.timeline),
    is_logistic: false,
};

/// Expands to rules that crash each given replica ten times in 1,000 minutes. An argument has the replica's letter and
/// an optional duration, such as `"a 180s"`. Without a duration, the crash is permanent.
macro_rules! crashes {
    ($($how:literal),*) => {
        concat!($(
            crashes!(@2 $how), crashes!(@2 $how), crashes!(@2 $how), crashes!(@2 $how), crashes!(@2 $how)
        ),*)
    };
    (@2 $how:literal) => {
        concat!(
            "at {0s..60000s} crash replica-", $how, "\n",
            "at {0s..60000s} crash replica-", $how, "\n"
        )
    };
}

const SURVIVAL: Experiment = Experiment {
    name: "survival",
    title: Text::new("How long do replicas keep answering?", "多个副本能坚持多久？"),
    gloss: Text::new(
        "Each replica crashes about every 100 minutes, and a customer asks for a deposit. Paxos needs a majority. Without \
         repair the curve is the survival function R(t), which can only fall. The formula 1 − e^−(at + b), which is in \
         circulation for it, grows with time: it is the chance of having failed.",
        "每个副本大约每 100 分钟崩溃一次，这时有用户请求存款。Paxos 需要多数副本存活。不修复时，曲线就是生存函数 R(t)，只会\
         下降。流传的公式 1 − e^−(at + b) 却随时间增大：那其实是已经失效的概率。",
    ),
    finding: Text::new(
        "Without repair, more replicas help only at first: later, a majority of five is gone sooner than a single one. What \
         counts is how fast a replica comes back, for instance from a checkpoint.",
        "不修复时，增加副本只在开始时有用：时间一长，五个副本失去多数比单个失效还快。关键是副本恢复得多快，例如从检查点恢复。",
    ),
    x: Text::new("time t, in minutes", "时间 t（分钟）"),
    y: Text::new("chance of an answer", "得到响应的概率"),
    points: &[0, 10, 20, 30, 40, 50, 60, 70, 80, 90, 100, 110, 120, 130, 140, 150],
    curves: &[
        Curve {
            name: "1",
            title: Text::new("1 database, no repair", "1 个数据库，不修复"),
            begin: "run agree/write-ahead-log\n",
            end: concat!(crashes!("a"), "play until {x+1}m\nexpect gateway-a acknowledges\n"),
        },
        Curve {
            name: "3",
            title: Text::new("3 replicas, no repair", "3 个副本，不修复"),
            begin: "run agree/paxos\n",
            end: concat!(
                crashes!("a", "b", "c"),
                "play until {x+1}m\nexpect gateway-a acknowledges\n"
            ),
        },
        Curve {
            name: "5",
            title: Text::new("5 replicas, no repair", "5 个副本，不修复"),
            begin: "run agree/paxos\nset replicas 5\n",
            end: concat!(
                crashes!("a", "b", "c", "d", "e"),
                "play until {x+1}m\nexpect gateway-a acknowledges\n"
            ),
        },
        Curve {
            name: "3 back after 30m",
            title: Text::new("3, back after 30 min", "3 个，30 分钟后恢复"),
            begin: "run agree/paxos\n",
            end: concat!(
                crashes!("a 1800s", "b 1800s", "c 1800s"),
                "play until {x+1}m\nexpect gateway-a acknowledges\n"
            ),
        },
        Curve {
            name: "3 back after 3m",
            title: Text::new("3, checkpoint: 3 min", "3 个，有检查点：3 分钟"),
            begin: "run agree/paxos\n",
            end: concat!(
                crashes!("a 180s", "b 180s", "c 180s"),
                "play until {x+1}m\nexpect gateway-a acknowledges\n"
            ),
        },
    ],
    script: "set deposits 1\n\
             at {x}m submit deposit 1\n",
    happened: as_expected,
    is_logistic: false,
};

/// Returns whether the run met all expectations of its script.
fn as_expected(run: &Performance, _: u64) -> bool {
    run.error.is_none() && run.unmet.is_empty()
}

/// Returns how many attempts the last worker that acquired the lock had made.
fn tries(run: &Timeline) -> Option<u64> {
    let (mut tries, mut last) = (BTreeMap::new(), None);
    for record in (1..=run.len()).filter_map(|step| run.record(step)) {
        for call in record.calls.iter().filter(|call| call.call.does == Effect::Acquire) {
            match call.what {
                What::Asked(_) => *tries.entry(record.node).or_default() += 1,
                What::Done(_) => last = tries.get(&record.node).copied(),
                What::Refused => {}
            }
        }
    }
    last
}

/// Returns whether the last reader saw a balance that differs from the database's.
fn shows_old(run: &Timeline) -> bool {
    let shown = run.index().events().iter().rfind(|(_, event)| *event.verb == SHOWS);
    let shown = shown.and_then(|(_, event)| event.numbers.first());
    let account = &run.world().books().accounts[0];
    shown.is_some_and(|(_, shown)| i64::try_from(*shown) != Ok(account.balance.0 / 100))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Counts, for each curve, the hits at the first and at the last point over three seeds.
    fn ends(name: &str) -> Vec<(u64, u64)> {
        let experiment = CHANCES.iter().find(|one| one.name == name).unwrap();
        let ends = |curve| {
            let seeds = (1..=3).map(|seed| experiment.measure(curve, seed));
            let hits = seeds.map(|tallies| (tallies[0].hits, tallies[tallies.len() - 1].hits));
            hits.fold((0, 0), |sum, hits| (sum.0 + hits.0, sum.1 + hits.1))
        };
        experiment.curves.iter().map(ends).collect()
    }

    #[test]
    #[ignore = "thorough"]
    fn fencing_prevents_every_double_charge() {
        assert_eq!(ends("double-charge"), [(0, 3), (0, 3), (0, 3), (0, 0)]);
    }

    #[test]
    fn whoever_polls_tries_often_and_whoever_queues_once() {
        assert_eq!(ends("lock-tries"), [(0, 3), (0, 3), (0, 3), (0, 3), (0, 3), (3, 3)]);
    }

    #[test]
    fn a_short_time_out_credits_twice_and_a_long_one_too_late() {
        assert_eq!(ends("time-out"), [(3, 0), (0, 3), (3, 3)]);
    }

    #[test]
    fn leases_keep_old_balances_out_of_the_cache() {
        let experiment = &CHANCES[3];
        let seen = |curve: &Curve| {
            (1..=12).any(|seed| experiment.measure(curve, seed).iter().any(|tally| tally.hits > 0))
        };
        assert!(seen(&experiment.curves[0]) && !seen(&experiment.curves[2]));
    }
}
