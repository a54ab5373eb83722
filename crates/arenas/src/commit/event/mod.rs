//! The events that the nodes of the Commit arena emit. In a run, `dialect.rs` says whom a bank debits or credits.

pub mod message;
pub mod saga;

use faultline_kernel::text::Text;

use crate::event::Verb;
use crate::lock::event::{MEETS_GAP, RAISES, SLEEPS};

pub static VERBS: &[&Verb] = &[
    &SUBMITS,
    &ASKS,
    &ACKNOWLEDGES,
    &GIVES_UP,
    &PROMISES,
    &RESERVES,
    &REFUSES,
    &INSERTS,
    &PUBLISHES,
    &PRE_COMMITS,
    &TAKES_OVER,
    &COMMITS,
    &ABORTS,
    &APPLIES,
    &DROPS,
    &RELEASES,
    &FENCES,
    &UNDOES,
    &DECIDES_ALONE,
    &CONTRADICTS,
    &TOTALS,
    &FINDS_NOTHING,
    &BARS,
    &CALLS,
    &TIMES_OUT,
    &GETS_REFUSAL,
    &LOGS,
    &RETURNS,
    &RAISES,
    &SLEEPS,
    &MEETS_GAP,
    &KNOWS_KEY,
    &message::INSERTS_ROW,
    &message::SENDS_COMMIT,
    &message::MARKS,
    &message::STORES_HALF,
    &message::QUEUES,
    &message::CHECKS_BACK,
    &message::DROPS_HALF,
    &message::REFUSES_COMMIT,
    &message::DROPS_JOB,
    &saga::CLOSES,
    &saga::BOUNCES,
    &saga::SWALLOWS,
    &saga::OWES,
    &saga::OPENS_TICKET,
    &saga::REPAIRS,
    &FINDS_DIRTY,
    &STOPS_ROLLBACK,
];

/// A bank is asked to book or prepare under a key that another transfer has used.
pub static KNOWS_KEY: Verb = Verb {
    name: "knows-key",
    label: Text::new("known key", "键已用过"),
    numbers: &["transfer"],
    says: |_| {
        Text::new(
            "{who} knows the key, and takes the call for a repeat of transfer {transfer}",
            "{who}见过这个键，把请求当成了转账 #{transfer} 的重试",
        )
    },
};

pub static FINDS_NOTHING: Verb = Verb {
    name: "finds-nothing",
    label: Text::new("nothing to undo", "空补偿"),
    numbers: &["transfer"],
    says: |_| {
        Text::new(
            "{who} has nothing of transfer {transfer} to undo",
            "{who}没有执行过转账 #{transfer}，无需撤销（空补偿）",
        )
    },
};

pub static BARS: Verb = Verb {
    name: "bars",
    label: Text::new("blocks late step", "屏障拦截"),
    numbers: &["transfer"],
    says: |_| {
        Text::new(
            "{who} finds transfer {transfer} compensated already, and books nothing",
            "{who}发现转账 #{transfer} 已经补偿过，于是不记账",
        )
    },
};

pub static FINDS_DIRTY: Verb = Verb {
    name: "finds-dirty",
    label: Text::new("row has changed", "发现脏数据"),
    numbers: &["transfer"],
    says: |_| {
        Text::new(
            "{who} cannot undo transfer {transfer}, as the row matches neither image",
            "{who}发现数据与前后镜像都不一致，无法回滚转账 #{transfer}",
        )
    },
};

pub static STOPS_ROLLBACK: Verb = Verb {
    name: "stops-rollback",
    label: Text::new("rollback failed", "回滚失败"),
    numbers: &["transfer"],
    says: |_| {
        Text::new(
            "{who} stops the rollback of transfer {transfer}, and keeps its global locks",
            "{who}停止回滚转账 #{transfer}，全局锁不释放",
        )
    },
};

pub static SUBMITS: Verb = Verb {
    name: "submits",
    label: Text::new("submits", "发起"),
    numbers: &["transfer"],
    says: |_| {
        Text::new(
            "{who} records transfer {transfer} as open",
            "{who}把转账 #{transfer} 记为“处理中”",
        )
    },
};

pub static ASKS: Verb = Verb {
    name: "asks",
    label: Text::new("asks", "请求转账"),
    numbers: &["transfer", "node"],
    says: |_| {
        Text::new(
            "{who} asks {node} for transfer {transfer}",
            "{who}请 {node} 执行转账 #{transfer}",
        )
    },
};

pub static ACKNOWLEDGES: Verb = Verb {
    name: "acknowledges",
    label: Text::new("acknowledges", "通知用户"),
    numbers: &["transfer"],
    says: |_| {
        Text::new(
            "{who} tells the customer what became of transfer {transfer}",
            "{who}把转账 #{transfer} 的结果通知用户",
        )
    },
};

pub static GIVES_UP: Verb = Verb {
    name: "gives-up",
    label: Text::new("gives up", "不再重试"),
    numbers: &["transfer"],
    says: |_| {
        Text::new(
            "{who} gives up on transfer {transfer}: a person has to look at it",
            "{who}放弃转账 #{transfer}，需要人工处理",
        )
    },
};

pub static PROMISES: Verb = Verb {
    name: "promises",
    label: Text::new("promises", "承诺"),
    numbers: &["transfer"],
    says: |_| {
        Text::new(
            "{who} locks the account and promises to commit transfer {transfer}",
            "{who}锁定账户，承诺执行转账 #{transfer}",
        )
    },
};

pub static RESERVES: Verb = Verb {
    name: "reserves",
    label: Text::new("reserves", "冻结"),
    numbers: &["transfer"],
    says: |_| {
        Text::new(
            "{who} reserves the amount of transfer {transfer}",
            "{who}为转账 #{transfer} 冻结金额",
        )
    },
};

pub static REFUSES: Verb = Verb {
    name: "refuses",
    label: Text::new("refuses", "拒绝"),
    numbers: &["transfer"],
    says: |_| Text::new("{who} refuses transfer {transfer}", "{who}拒绝转账 #{transfer}"),
};

pub static INSERTS: Verb = Verb {
    name: "inserts",
    label: Text::new("inserts event", "插入事件"),
    numbers: &["event", "transfer"],
    says: |_| {
        Text::new(
            "{who} inserts event {event}, of transfer {transfer}, which is not committed yet",
            "{who}插入事件 {event}（转账 #{transfer}），尚未提交",
        )
    },
};

pub static PUBLISHES: Verb = Verb {
    name: "publishes",
    label: Text::new("publishes event", "发送事件"),
    numbers: &["event", "transfer"],
    says: |_| {
        Text::new(
            "{who} publishes event {event}, of transfer {transfer}",
            "{who}发送事件 {event}（转账 #{transfer}）",
        )
    },
};

pub static PRE_COMMITS: Verb = Verb {
    name: "pre-commits",
    label: Text::new("pre-commits", "预提交"),
    numbers: &["transfer"],
    says: |_| {
        Text::new(
            "{who} learns that all banks have voted YES on transfer {transfer}",
            "{who}得知所有银行都对转账 #{transfer} 投了赞成票",
        )
    },
};

pub static TAKES_OVER: Verb = Verb {
    name: "takes-over",
    label: Text::new("takes over", "接管"),
    numbers: &["transfer"],
    says: |_| {
        Text::new(
            "{who} takes over as coordinator of transfer {transfer}",
            "{who}接替协调者处理转账 #{transfer}",
        )
    },
};

pub static COMMITS: Verb = Verb {
    name: "commits",
    label: Text::new("commits", "决定提交"),
    numbers: &["transfer"],
    says: |_| {
        Text::new("{who} decides to commit transfer {transfer}", "{who}决定提交转账 #{transfer}")
    },
};

pub static ABORTS: Verb = Verb {
    name: "aborts",
    label: Text::new("aborts", "决定回滚"),
    numbers: &["transfer"],
    says: |_| {
        Text::new("{who} decides to abort transfer {transfer}", "{who}决定回滚转账 #{transfer}")
    },
};

pub static APPLIES: Verb = Verb {
    name: "applies",
    label: Text::new("books", "记账"),
    numbers: &["transfer"],
    says: |_| Text::new("{who} books transfer {transfer}", "{who}为转账 #{transfer} 记账"),
};

pub static DROPS: Verb = Verb {
    name: "drops",
    label: Text::new("rolls back", "回滚"),
    numbers: &["transfer"],
    says: |_| {
        Text::new(
            "{who} rolls back transfer {transfer}, and unlocks the account",
            "{who}回滚转账 #{transfer}，并解锁账户",
        )
    },
};

pub static RELEASES: Verb = Verb {
    name: "releases",
    label: Text::new("releases", "释放"),
    numbers: &["transfer"],
    says: |_| {
        Text::new(
            "{who} releases what it has reserved for transfer {transfer}",
            "{who}释放为转账 #{transfer} 冻结的金额",
        )
    },
};

pub static FENCES: Verb = Verb {
    name: "fences",
    label: Text::new("blocks late Try", "防悬挂"),
    numbers: &["transfer"],
    says: |_| {
        Text::new(
            "{who} has nothing to cancel, and will refuse a late Try of transfer {transfer}",
            "{who}没有可解冻的资金（空回滚），记录下来，之后会拒绝转账 #{transfer} 迟到的 Try",
        )
    },
};

pub static UNDOES: Verb = Verb {
    name: "undoes",
    label: Text::new("compensates", "补偿"),
    numbers: &["transfer", "taken"],
    says: |number| match number("taken") {
        Some(0) => Text::new(
            "{who} gives back money that transfer {transfer} never took",
            "{who}退回了转账 #{transfer} 从未扣过的钱",
        ),
        _ => Text::new(
            "{who} reverses its booking of transfer {transfer}",
            "{who}冲正转账 #{transfer}",
        ),
    },
};

pub static DECIDES_ALONE: Verb = Verb {
    name: "decides-alone",
    label: Text::new("decides alone", "自行决定"),
    numbers: &["transfer"],
    says: |_| {
        Text::new(
            "{who} has waited too long, and decides about transfer {transfer} by itself",
            "{who}等得太久，自行决定转账 #{transfer} 的结果",
        )
    },
};

pub static CONTRADICTS: Verb = Verb {
    name: "contradicts",
    label: Text::new("decisions differ", "决定冲突"),
    numbers: &["transfer"],
    says: |_| {
        Text::new(
            "{who} learns that transfer {transfer} was decided the other way",
            "{who}得知转账 #{transfer} 的决定与自己的相反",
        )
    },
};

pub static TOTALS: Verb = Verb {
    name: "totals",
    label: Text::new("totals", "汇总"),
    numbers: &["total"],
    says: |_| {
        Text::new(
            "{who} finds {total}.00 in all accounts together",
            "{who}算出所有账户共有 {total}.00",
        )
    },
};

// The events of a user's program

/// A call to a bank. `operation` is an index into `Operation::ALL`, and `keyed` is 1 if the call has a key.
pub static CALLS: Verb = Verb {
    name: "calls-bank",
    label: Text::new("calls the bank", "调用银行"),
    numbers: &["line", "node", "operation", "keyed"],
    says: |_| Text::new("{who} calls {node} in line {line}", "{who}在第 {line} 行调用 {node}"),
};

pub static TIMES_OUT: Verb = Verb {
    name: "times-out",
    label: Text::new("time-out", "超时"),
    numbers: &["line"],
    says: |_| {
        Text::new("{who} gets TimeoutError in line {line}", "{who}在第 {line} 行遇到 TimeoutError")
    },
};

pub static GETS_REFUSAL: Verb = Verb {
    name: "is-refused",
    label: Text::new("is refused", "被拒绝"),
    numbers: &["line"],
    says: |_| Text::new("{who} gets Refused in line {line}", "{who}在第 {line} 行遇到 Refused"),
};

pub static LOGS: Verb = Verb {
    name: "logs",
    label: Text::new("writes log", "写日志"),
    numbers: &["line"],
    says: |_| Text::new("{who} writes to its log in line {line}", "{who}在第 {line} 行写日志"),
};

pub static RETURNS: Verb = Verb {
    name: "returns",
    label: Text::new("returns", "返回"),
    numbers: &["line", "done"],
    says: |number| match number("done") {
        Some(0) => Text::new("{who} returns False in line {line}", "{who}在第 {line} 行返回 False"),
        _ => Text::new("{who} returns True in line {line}", "{who}在第 {line} 行返回 True"),
    },
};
