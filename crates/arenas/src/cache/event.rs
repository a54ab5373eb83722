//! The events that the arena's nodes report.

use faultline_kernel::text::Text;

use crate::event::{Event, Verb};
use crate::ledger::Cents;

pub static VERBS: [&Verb; 15] = [
    &SUBMITS,
    &ASKS,
    &ACKNOWLEDGES,
    &GIVES_UP,
    &SHOWS,
    &READS,
    &CHARGES,
    &RECOGNISES,
    &DECLINES,
    &ACCEPTS,
    &STORES,
    &FORGETS,
    &REFUSES,
    &JOINS,
    &LEAVES,
];

/// Builds an event that carries a balance in whole units. A negative balance is left out.
pub fn balance(verb: &'static Verb, balance: Cents) -> Event {
    match u64::try_from(balance.0 / 100) {
        Ok(whole) => verb.of([whole]),
        Err(_) => verb.of([]),
    }
}

pub static SUBMITS: Verb = Verb {
    name: "submits",
    label: Text::new("submits", "发起"),
    numbers: &["payment"],
    says: |_| {
        Text::new("{who} records payment {payment} as open", "{who}把付款 #{payment} 记为“处理中”")
    },
};

pub static ASKS: Verb = Verb {
    name: "asks",
    label: Text::new("asks", "请求付款"),
    numbers: &["payment", "node"],
    says: |_| {
        Text::new("{who} asks {node} for payment {payment}", "{who}请 {node} 执行付款 #{payment}")
    },
};

pub static ACKNOWLEDGES: Verb = Verb {
    name: "acknowledges",
    label: Text::new("acknowledges", "通知用户"),
    numbers: &["payment"],
    says: |_| {
        Text::new(
            "{who} tells the customer what became of payment {payment}",
            "{who}把付款 #{payment} 的结果通知用户",
        )
    },
};

pub static GIVES_UP: Verb = Verb {
    name: "gives-up",
    label: Text::new("gives up", "不再重试"),
    numbers: &["payment"],
    says: |_| {
        Text::new(
            "{who} gives up on payment {payment}: a person has to look at it",
            "{who}放弃付款 #{payment}，需要人工处理",
        )
    },
};

pub static SHOWS: Verb = Verb {
    name: "shows",
    label: Text::new("shows", "显示余额"),
    numbers: &["balance"],
    says: |numbers| match numbers("balance") {
        Some(_) => Text::new("{who} shows a balance of {balance}.00", "{who}显示余额 {balance}.00"),
        None => Text::new("{who} shows a balance below zero", "{who}显示余额为负"),
    },
};

pub static READS: Verb = Verb {
    name: "reads",
    label: Text::new("reads", "读取余额"),
    numbers: &[],
    says: |_| Text::new("{who} has to look the balance up", "{who}需要查询余额"),
};

pub static CHARGES: Verb = Verb {
    name: "charges",
    label: Text::new("charges", "扣款"),
    numbers: &["payment"],
    says: |_| {
        Text::new(
            "{who} takes payment {payment} from the account",
            "{who}从账户中扣除付款 #{payment}",
        )
    },
};

pub static RECOGNISES: Verb = Verb {
    name: "recognises",
    label: Text::new("knows the key", "识别出重复"),
    numbers: &["payment"],
    says: |_| {
        Text::new(
            "{who} has done payment {payment} before, and charges nothing",
            "{who}发现付款 #{payment} 已执行过，不再扣款",
        )
    },
};

pub static DECLINES: Verb = Verb {
    name: "declines",
    label: Text::new("declines", "拒绝付款"),
    numbers: &["payment"],
    says: |_| {
        Text::new(
            "{who} declines payment {payment}: the balance does not cover it",
            "{who}拒绝付款 #{payment}：余额不足",
        )
    },
};

pub static ACCEPTS: Verb = Verb {
    name: "accepts",
    label: Text::new("accepts", "先行受理"),
    numbers: &["payment"],
    says: |_| {
        Text::new(
            "{who} takes payment {payment}, and will tell the database later",
            "{who}受理付款 #{payment}，稍后再写入数据库",
        )
    },
};

pub static STORES: Verb = Verb {
    name: "stores",
    label: Text::new("stores", "写入缓存"),
    numbers: &["balance"],
    says: |numbers| match numbers("balance") {
        Some(_) => {
            Text::new("{who} stores a balance of {balance}.00", "{who}缓存余额 {balance}.00")
        }
        None => Text::new("{who} stores a balance below zero", "{who}缓存了负的余额"),
    },
};

pub static FORGETS: Verb = Verb {
    name: "forgets",
    label: Text::new("forgets", "删除缓存"),
    numbers: &[],
    says: |_| Text::new("{who} no longer has the balance", "{who}不再缓存余额"),
};

/// The words for [`FORGETS`] when a timer causes it.
pub static FORGETS_EXPIRED: Verb = Verb {
    label: Text::new("expires", "缓存过期"),
    says: |_| Text::new("{who} drops the balance, which has expired", "{who}缓存的余额过期了"),
    ..FORGETS
};

pub static REFUSES: Verb = Verb {
    name: "refuses",
    label: Text::new("refuses", "拒绝写入"),
    numbers: &[],
    says: |_| {
        Text::new(
            "{who} refuses the balance: it may be old",
            "{who}拒绝写入这个余额：它可能已经过时",
        )
    },
};

pub static JOINS: Verb = Verb {
    name: "joins",
    label: Text::new("joins", "加入"),
    numbers: &[],
    says: |_| Text::new("{who} joins the other cache nodes", "{who}加入缓存集群"),
};

pub(crate) static LEAVES: Verb = Verb {
    name: "leaves",
    label: Text::new("leaves", "退出"),
    numbers: &[],
    says: |_| Text::new("{who} leaves the other cache nodes", "{who}退出缓存集群"),
};
