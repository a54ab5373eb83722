//! The settings and events of a consumer group.

use faultline_arenas::event::{Verb, verbs};
use faultline_arenas::settings::{Quantity, Range, Switch, choice, mistake};
use faultline_kernel::Span;
use faultline_kernel::text::Text;

pub(super) const GLOSS: Text = Text::new(
    "One worker owns the partition, and commits how far it has come. If it is silent or too slow, another starts again from there.",
    "分区同一时刻只归一个 worker，由它提交消费位点。它失联或太慢时，另一个就从这个位点重新开始。",
);

pub(super) const COMMIT: Switch = Switch {
    name: "commit",
    title: Text::new("Commit the offset", "提交位点"),
    gloss: Text::new(
        "The next owner skips every record before the committed offset.",
        "已提交位点之前的消息，接手的 worker 都会跳过。",
    ),
    values: &[
        choice(
            "after-work",
            Text::new("after the work", "处理之后"),
            Text::new(
                "Nothing is lost, but a whole batch may run twice.",
                "不会丢消息，但整批消息可能处理两次。",
            ),
        ),
        mistake(
            "before-work",
            Text::new("before the work", "处理之前"),
            Text::new("A crash loses the rest of the batch.", "一旦崩溃，这一批剩下的消息就丢了。"),
        ),
        mistake(
            "auto",
            Text::new("in the background", "后台自动提交"),
            Text::new(
                "The default of librdkafka: within 5 s it commits what it has handed out, done or not. Java waits for the next poll.",
                "librdkafka 的默认行为：交给应用的消息，不管处理完没有，5 秒内都会提交。Java 客户端则等到下一次 poll。",
            ),
        ),
    ],
};

pub(super) const BATCH: Quantity = Quantity {
    name: "batch",
    title: Text::new("Records in a poll", "每次拉取条数"),
    gloss: Text::new(
        "The most records that one poll hands out: max.poll.records.",
        "一次 poll 最多返回多少条消息，即“max.poll.records”。",
    ),
    range: Range::Count { default: 10, least: 1, most: 500 },
};

pub(super) const POLL_INTERVAL: Quantity = Quantity {
    name: "poll-interval",
    title: Text::new("Poll interval", "最大拉取间隔"),
    gloss: Text::new(
        "A worker that takes longer for a batch leaves the group: max.poll.interval.ms. librdkafka refuses a value below the session time-out.",
        "处理一批消息超过这个时间，worker 就会退出消费组，即“max.poll.interval.ms”。librdkafka 要求它不小于会话超时。",
    ),
    range: Range::Time { default: Span::s(300), least: Span::s(1), most: Span::s(600) },
};

pub(super) const SESSION_TIMEOUT: Quantity = Quantity {
    name: "session-timeout",
    title: Text::new("Session time-out", "会话超时"),
    gloss: Text::new(
        "After so long without a heartbeat, a worker is out of the group.",
        "这么久没有心跳，worker 就会被移出消费组。",
    ),
    range: Range::Time { default: Span::s(45), least: Span::s(6), most: Span::s(600) },
};

verbs! {
    LEAVES "leaves" "too slow" "处理超时" []
        "{who} has not polled in time, and leaves the group" "{who}没有按时 poll，退出了消费组";
    EXPIRES "expires" "member is out" "移出成员" ["node"]
        "{who} removes {node} from the group" "{who}把 {node} 移出消费组";
    ASSIGNS "assigns" "assigns" "分配分区" ["node", "offset"]
        "{who} gives the partition to {node}, from offset {offset}" "{who}把分区分给 {node}，从位点 {offset} 开始";
    COMMITS "commits" "stores offset" "记下位点" ["offset"]
        "{who} stores the group’s offset, {offset}" "{who}记下消费组的位点 {offset}";
    REFUSES "refuses" "refuses commit" "拒绝提交" ["node"]
        "{who} refuses the commit of {node}, which has lost the partition" "{who}拒绝了 {node} 的提交：分区已不归它";
}
