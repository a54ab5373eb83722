//! The events that the nodes of the queue arena report.

use faultline_kernel::text::Text;

use crate::event::Verb;

pub static VERBS: [&Verb; 9] =
    [&SUBMITS, &QUEUES, &TAKES, &CREDITS, &RECOGNISES, &FINISHES, &RETURNS, &GIVES_UP, &SPARES];

pub static SUBMITS: Verb = Verb {
    name: "submits",
    label: Text::new("submits", "发起"),
    numbers: &["count"],
    says: |_| {
        Text::new("{who} records {count} top-ups as open", "{who}记录了 {count} 笔待处理的充值")
    },
};

pub static QUEUES: Verb = Verb {
    name: "queues",
    label: Text::new("queued", "已入队"),
    numbers: &[],
    says: |_| Text::new("{who} learns that the queue has all of them", "{who}得知所有任务都已入队"),
};

pub static TAKES: Verb = Verb {
    name: "takes",
    label: Text::new("takes", "取得任务"),
    numbers: &["top-up"],
    says: |_| Text::new("{who} begins with top-up {top-up}", "{who}开始处理充值 #{top-up}"),
};

pub static CREDITS: Verb = Verb {
    name: "credits",
    label: Text::new("credits", "入账"),
    numbers: &["top-up"],
    says: |_| Text::new("{who} credits top-up {top-up}", "{who}为充值 #{top-up} 入账"),
};

pub static RECOGNISES: Verb = Verb {
    name: "recognises",
    label: Text::new("knows the key", "识别出重复"),
    numbers: &["top-up"],
    says: |_| {
        Text::new(
            "{who} knows the key of top-up {top-up}, and credits nothing",
            "{who}认得充值 #{top-up} 的幂等键，不再入账",
        )
    },
};

pub static FINISHES: Verb = Verb {
    name: "finishes",
    label: Text::new("finishes", "完成"),
    numbers: &["top-up"],
    says: |_| Text::new("{who} is done with top-up {top-up}", "{who}处理完充值 #{top-up}"),
};

pub static RETURNS: Verb = Verb {
    name: "returns",
    label: Text::new("requeues", "重新入队"),
    numbers: &["top-up"],
    says: |_| {
        Text::new(
            "{who} takes the worker for dead, and returns top-up {top-up} to the queue",
            "{who}认为 worker 已死，把充值 #{top-up} 放回队列",
        )
    },
};

pub static GIVES_UP: Verb = Verb {
    name: "gives-up",
    label: Text::new("gives up", "放弃"),
    numbers: &["top-up"],
    says: |_| {
        Text::new(
            "{who} gives up top-up {top-up}: its worker has died too often",
            "{who}放弃充值 #{top-up}：处理它的 worker 死亡次数过多",
        )
    },
};

pub static SPARES: Verb = Verb {
    name: "spares",
    label: Text::new("gives away", "让出"),
    numbers: &["top-up", "node"],
    says: |_| {
        Text::new("{who} leaves top-up {top-up} to {node}", "{who}把充值 #{top-up} 让给 {node}")
    },
};
