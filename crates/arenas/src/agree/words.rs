use faultline_kernel::Span;
use faultline_kernel::text::Text;

use super::wire::Request;
use crate::settings::{Quantity, Range};
use crate::wording::{MessageWords, TimerWords, Worded, says};

/// The arena's quantities: the numbers of replicas and deposits, and the time until a customer asks again.
pub const WORKLOAD: [Quantity; 3] = [REPLICAS, DEPOSITS, ASK_AGAIN];
/// The workload of the built-in protocols.
pub const QUANTITIES: [Quantity; 4] = [REPLICAS, DEPOSITS, DEPOSIT_AT, ASK_AGAIN];

pub const REPLICAS: Quantity = Quantity {
    name: "replicas",
    title: Text::new("Replicas", "副本数量"),
    gloss: Text::new("How many copies of the ledger there are.", "账本共有多少个副本。"),
    range: Range::Count { default: 3, least: 3, most: 5 },
};

pub(super) const DEPOSITS: Quantity = Quantity {
    name: "deposits",
    title: Text::new("Deposits", "存款笔数"),
    gloss: Text::new(
        "Each is of 100.00, and asked for by a gateway of its own.",
        "每笔 100.00，各由一个网关发起。",
    ),
    range: Range::Count { default: 2, least: 1, most: 4 },
};

/// The most deposits of a run beyond its workload. The phone numbers its reads with one byte.
pub(super) const MOST_FURTHER_DEPOSITS: usize = 240;

pub const DEPOSIT_AT: Quantity = Quantity {
    name: "deposit-at",
    title: Text::new("Replicas asked first", "存款首选副本"),
    gloss: Text::new(
        "One digit per deposit: with 112, deposits 1 and 2 go to replica-a first, and deposit 3 to replica-b. Digits \
         beyond “Deposits” add deposits, which gateway-a makes. With 0, the replicas take turns.",
        "每笔存款对应一位数字：112 表示存款 #1 和 #2 先发给 replica-a，存款 #3 先发给 replica-b。位数超过“存款笔数”时，多出的存款由 gateway-a 发起。0 表示各副本轮流。",
    ),
    range: Range::Count { default: 0, least: 0, most: 555_555 },
};

pub(super) const ASK_AGAIN: Quantity = Quantity {
    name: "ask-again",
    title: Text::new("Ask again", "重试间隔"),
    gloss: Text::new(
        "How long gateways and phone wait for an answer before they ask the next replica.",
        "网关和手机多久没收到响应，就改问下一个副本。",
    ),
    range: Range::Time { default: Span::ms(500), least: Span::ms(100), most: Span::s(600) },
};

pub const LEADER: Text = Text::new("leader", "领导者");
pub const CANDIDATE: Text = Text::new("candidate", "候选者");
pub const BALANCE: Text = Text::new("balance", "余额");
pub const DEPOSIT: Text = Text::new("deposit {}", "存款 #{}");

/// Describes the message that forwards a customer's request to the replica that may serve it.
pub fn forward(request: &Request) -> MessageWords {
    let request = request.words().wire;
    says!("Forward {request}", "passes a customer’s request on to {}", "把用户的请求转给 {}")
}

pub fn leader_silent() -> TimerWords {
    TimerWords::new(
        "leader-silent",
        Text::new("leader silent", "领导者无消息"),
        Text::new("{it} has not heard from a leader", "{it}没有收到领导者的消息"),
    )
}

pub fn election_timeout() -> TimerWords {
    TimerWords::new(
        "election-timeout",
        Text::new("election time-out", "选举超时"),
        Text::new("{it} still has no leader", "{it}仍然没有领导者"),
    )
}

pub fn follower_silent(follower: String) -> TimerWords {
    TimerWords::new(
        "follower-silent-",
        Text::new("follower silent", "跟随者无响应"),
        Text::new("{it} has not heard from {} for long", "{it}很久没有收到 {} 的响应"),
    )
    .of(follower)
}

pub fn heartbeat(name: &str) -> TimerWords {
    TimerWords::new(
        name,
        Text::new("heartbeat", "心跳"),
        Text::new("it is time for {it}’s next heartbeat", "{it}该发送下一次心跳了"),
    )
}
