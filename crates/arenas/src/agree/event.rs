//! The events that the nodes of this arena report to observers.

use std::cmp::Ordering::{self, Equal, Greater};

use faultline_kernel::text::Text;

use crate::event::{Numbers, Verb};

pub static VERBS: [&Verb; 20] = [
    &SUBMITS,
    &ASKS,
    &ACKNOWLEDGES,
    &GIVES_UP,
    &SEES,
    &PROPOSES,
    &STANDS,
    &VOTES,
    &DENIES,
    &LEADS,
    &STEPS_DOWN,
    &APPENDS,
    &OVERWRITES,
    &CREDITS,
    &LEAVES_OUT,
    &ADMITS,
    &TAKES_OVER,
    &REDOES,
    &CHECKPOINTS,
    &COMPACTS,
];

pub static SUBMITS: Verb = Verb {
    name: "submits",
    label: Text::new("submits", "发起"),
    numbers: &["deposit"],
    says: |_| {
        Text::new("{who} records deposit {deposit} as open", "{who}把存款 #{deposit} 记为“处理中”")
    },
};

pub static ASKS: Verb = Verb {
    name: "asks",
    label: Text::new("asks", "请求存款"),
    numbers: &["deposit", "node"],
    says: |_| {
        Text::new("{who} asks {node} for deposit {deposit}", "{who}请 {node} 执行存款 #{deposit}")
    },
};

pub static ACKNOWLEDGES: Verb = Verb {
    name: "acknowledges",
    label: Text::new("acknowledges", "通知用户"),
    numbers: &["deposit"],
    says: |_| {
        Text::new(
            "{who} tells the customer what became of deposit {deposit}",
            "{who}把存款 #{deposit} 的结果通知用户",
        )
    },
};

pub static GIVES_UP: Verb = Verb {
    name: "gives-up",
    label: Text::new("gives up", "不再重试"),
    numbers: &["deposit"],
    says: |_| {
        Text::new(
            "{who} gives up on deposit {deposit}: a person has to look at it",
            "{who}放弃存款 #{deposit}，需要人工处理",
        )
    },
};

pub static SEES: Verb = Verb {
    name: "sees",
    label: Text::new("sees", "看到余额"),
    numbers: &["balance"],
    says: |_| Text::new("{who} shows a balance of {balance}.00", "{who}显示余额 {balance}.00"),
};

pub static PROPOSES: Verb = Verb {
    name: "proposes",
    label: Text::new("proposes", "提议"),
    numbers: &["round"],
    says: |_| Text::new("{who} begins round {round}", "{who}开始第 {round} 轮提议"),
};

pub static STANDS: Verb = Verb {
    name: "stands",
    label: Text::new("candidate", "参选"),
    numbers: &["term"],
    says: |_| Text::new("{who} stands for election in term {term}", "{who}在任期 {term} 参加选举"),
};

pub static VOTES: Verb = Verb {
    name: "votes",
    label: Text::new("votes", "投票"),
    // Only a vote that says why has the last term and the length of both logs.
    numbers: &["term", "node", "last", "length", "own-last", "own-length"],
    says: |number| match compare_logs(number) {
        _ if number("last").is_none() => {
            Text::new("{who} votes for {node} in term {term}", "{who}把任期 {term} 的票投给 {node}")
        }
        (Greater, _) => Text::new(
            "{who} votes for {node}, whose last term is later ({last} > {own-last})",
            "{who}投票给 {node}，因为对方最后一条日志的任期更大（{last} > {own-last}）",
        ),
        (Equal, Greater | Equal) => Text::new(
            "{who} votes for {node}, whose log also ends in term {last} and is no shorter ({length} ≥ {own-length})",
            "{who}投票给 {node}，因为最后的任期同为 {last}，而对方的日志不比自己短（{length} ≥ {own-length}）",
        ),
        _ => Text::new(
            "{who} votes for {node} without comparing their logs",
            "{who}没有比较日志，就投票给 {node}",
        ),
    },
};

pub static DENIES: Verb = Verb {
    name: "denies",
    label: Text::new("refuses", "拒绝投票"),
    // After the first two, a refusal has only the numbers of its reason.
    numbers: &["term", "node", "last", "length", "own-last", "own-length", "own-term", "voted-in"],
    says: |number| match compare_logs(number) {
        _ if number("own-term").is_some() => Text::new(
            "{who} refuses {node}, whose term {term} is out of date",
            "{who}拒绝 {node}，因为任期 {term} 已经过时",
        ),
        _ if number("voted-in").is_some() => Text::new(
            "{who} refuses {node}, having already voted in term {term}",
            "{who}拒绝 {node}，因为任期 {term} 的票已经投出",
        ),
        _ if number("last").is_none() => Text::new(
            "{who} refuses {node}, as a leader may still be at work",
            "{who}拒绝 {node}，因为领导者可能仍然在任",
        ),
        (Equal, _) => Text::new(
            "{who} refuses {node}, whose log also ends in term {last} but is shorter ({length} < {own-length})",
            "{who}拒绝 {node}，因为最后的任期同为 {last}，而对方的日志更短（{length} < {own-length}）",
        ),
        _ => Text::new(
            "{who} refuses {node}, whose last term is earlier ({last} < {own-last})",
            "{who}拒绝 {node}，因为对方最后一条日志的任期更小（{last} < {own-last}）",
        ),
    },
};

/// Compares a candidate's log with the voter's: by the term of the last entry, and by length.
fn compare_logs(number: Numbers<'_>) -> (Ordering, Ordering) {
    (number("last").cmp(&number("own-last")), number("length").cmp(&number("own-length")))
}

pub static LEADS: Verb = Verb {
    name: "leads",
    label: Text::new("leads", "当选"),
    numbers: &["term"],
    says: |_| Text::new("{who} is the leader of term {term}", "{who}成为任期 {term} 的领导者"),
};

pub static STEPS_DOWN: Verb = Verb {
    name: "steps-down",
    label: Text::new("steps down", "退位"),
    numbers: &["term"],
    says: |_| {
        Text::new(
            "{who} learns of term {term}, and no longer leads",
            "{who}得知任期 {term} 已开始，不再是领导者",
        )
    },
};

pub static APPENDS: Verb = Verb {
    name: "appends",
    label: Text::new("appends", "写入日志"),
    // Paxos for one value has rounds, and no log.
    numbers: &["deposit", "round"],
    says: |number| match number("round") {
        None => {
            Text::new("{who} adds deposit {deposit} to its log", "{who}把存款 #{deposit} 写入日志")
        }
        Some(_) => Text::new(
            "{who} accepts deposit {deposit} in round {round}",
            "{who}在第 {round} 轮接受存款 #{deposit}",
        ),
    },
};

pub static OVERWRITES: Verb = Verb {
    name: "overwrites",
    label: Text::new("overwrites", "覆盖日志"),
    numbers: &["entry"],
    says: |_| {
        Text::new(
            "{who} deletes its log from entry {entry} on, since the leader’s is different",
            "{who}从第 {entry} 条起删除与领导者不一致的日志",
        )
    },
};

pub static CREDITS: Verb = Verb {
    name: "credits",
    label: Text::new("credits", "入账"),
    numbers: &["deposit"],
    says: |_| Text::new("{who} credits deposit {deposit}", "{who}将存款 #{deposit} 入账"),
};

pub static LEAVES_OUT: Verb = Verb {
    name: "leaves-out",
    label: Text::new("leaves out", "移出"),
    numbers: &["node"],
    says: |_| {
        Text::new(
            "{who} takes {node} for dead, and the others go on without it",
            "{who}认为 {node} 已经崩溃，其余副本撇开它继续",
        )
    },
};

pub static ADMITS: Verb = Verb {
    name: "admits",
    label: Text::new("admits", "接纳"),
    numbers: &["node"],
    says: |_| Text::new("{who} adds {node} to the cluster", "{who}把 {node} 加入集群"),
};

pub static TAKES_OVER: Verb = Verb {
    name: "takes-over",
    label: Text::new("takes over", "接管"),
    numbers: &["view"],
    says: |_| {
        Text::new(
            "{who} answers for the ledger from view {view} on",
            "{who}从视图 {view} 起对外提供账本服务",
        )
    },
};

pub static REDOES: Verb = Verb {
    name: "redoes",
    label: Text::new("redoes", "重做"),
    numbers: &["deposit"],
    says: |_| {
        Text::new("{who} redoes deposit {deposit} from its log", "{who}按日志重做存款 #{deposit}")
    },
};

pub static CHECKPOINTS: Verb = Verb {
    name: "checkpoints",
    label: Text::new("checkpoint", "检查点"),
    numbers: &["record"],
    says: |_| {
        Text::new(
            "{who} takes a checkpoint: its pages have everything up to record {record}",
            "{who}写下检查点：数据页已包含到第 {record} 条记录为止的全部修改",
        )
    },
};

pub static COMPACTS: Verb = Verb {
    name: "compacts",
    label: Text::new("snapshot", "快照"),
    numbers: &["entry"],
    says: |_| {
        Text::new(
            "{who} replaces its log up to entry {entry} by a snapshot",
            "{who}用快照取代第 {entry} 条及之前的日志",
        )
    },
};
