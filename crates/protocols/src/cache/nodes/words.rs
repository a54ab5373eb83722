use faultline_arenas::cache::WORKLOAD;
use faultline_arenas::cache::words::ACCOUNTS;
use faultline_arenas::settings::{Quantity, Range, Switch, choice, mistake};
use faultline_kernel::text::Text;

pub(super) const SEVERAL: Text = Text::new(
    "Two memcached share the balances, and a third one joins them. The application servers compute on which of them a \
     balance is. If they do that badly, they look for most balances in the wrong place.",
    "两个 memcached 分担各个余额，随后第三个加入。应用服务器自己计算某个余额在哪个节点上；算法不当，大多数余额都会找错地方。",
);

/// The workload, with up to 18 readers: each of nine balances can be read before and after the new node joins.
pub(super) const QUANTITIES: [Quantity; 6] = {
    let [exptime, balance, payments, mut readers, ask_again] = WORKLOAD;
    readers.range = Range::Count { default: 1, least: 1, most: 18 };
    [ACCOUNTS, exptime, balance, payments, readers, ask_again]
};

pub(super) const DELETE_ON: Switch = Switch {
    name: "delete-on",
    title: Text::new("Delete after a payment", "付款后删除哪里的缓存"),
    gloss: Text::new(
        "While a node joins, one application server knows it, and another one does not. They look for the same balance on \
         different nodes.",
        "新节点加入期间，有的应用服务器知道它，有的还不知道，于是会到不同的节点上找同一个余额。",
    ),
    values: &[
        choice(
            "both-lists",
            Text::new("on the old and the new node", "新旧节点都删"),
            Text::new(
                "The balance is deleted wherever an application server may look for it.",
                "凡是应用服务器可能去找的地方，都删除这个余额。",
            ),
        ),
        mistake(
            "own-list",
            Text::new("only where this server looks", "只删自己会去查的节点"),
            Text::new(
                "On the other node the old balance stays, and another application server may show it.",
                "另一个节点上的旧余额会留下，别的应用服务器可能还在显示它。",
            ),
        ),
    ],
};
