//! The events around a refund that its bank refuses.

use faultline_kernel::text::Text;

use crate::event::Verb;

pub static CLOSES: Verb = Verb {
    name: "closes-account",
    label: Text::new("account closed", "账户注销"),
    numbers: &[],
    says: |_| Text::new("{who} closes Alice’s account", "{who}注销了 Alice 的账户"),
};

pub static BOUNCES: Verb = Verb {
    name: "bounces",
    label: Text::new("refuses refund", "拒绝退款"),
    numbers: &["transfer"],
    says: |_| {
        Text::new(
            "{who} refuses the refund for transfer {transfer}, as the account is closed",
            "{who}因账户已注销，拒绝为转账 #{transfer} 退款",
        )
    },
};

pub static SWALLOWS: Verb = Verb {
    name: "swallows",
    label: Text::new("ignores refusal", "吞掉错误"),
    numbers: &["transfer"],
    says: |_| {
        Text::new(
            "{who} ignores that the refund for transfer {transfer} was refused",
            "{who}忽略了转账 #{transfer} 退款失败的错误",
        )
    },
};

pub static OWES: Verb = Verb {
    name: "owes",
    label: Text::new("records debt", "记下欠款"),
    numbers: &["transfer"],
    says: |_| {
        Text::new(
            "{who} records that it owes Alice the refund for transfer {transfer}",
            "{who}记下转账 #{transfer} 还欠 Alice 一笔退款",
        )
    },
};

pub static OPENS_TICKET: Verb = Verb {
    name: "opens-ticket",
    label: Text::new("opens ticket", "建工单"),
    numbers: &["transfer"],
    says: |_| {
        Text::new(
            "{who} opens a ticket for transfer {transfer}",
            "{who}为转账 #{transfer} 建了工单",
        )
    },
};

pub static REPAIRS: Verb = Verb {
    name: "repairs",
    label: Text::new("repairs", "人工修复"),
    numbers: &["transfer"],
    says: |_| {
        Text::new(
            "{who} enters Alice’s new account for the refund of transfer {transfer}",
            "{who}为转账 #{transfer} 的退款录入 Alice 的新账户",
        )
    },
};
