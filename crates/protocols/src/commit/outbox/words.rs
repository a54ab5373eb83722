use faultline_arenas::settings::{Switch, choice, mistake};
use faultline_kernel::text::Text;

pub(super) const GLOSS: Text = Text::new(
    "One local transaction debits alice and writes an event into a table, the outbox. A relay reads the table and \
     publishes the event, and bob’s bank credits him.",
    "一个本地事务既扣 alice 的款，又把事件写入本地消息表。转发程序读取这张表并发送事件，由 bank-south 入账。",
);

pub(super) const SWITCHES: [Switch; 1] = [RELAY];

pub(super) const RELAY: Switch = Switch {
    name: "relay",
    title: Text::new("Relay reads", "转发程序读取"),
    gloss: Text::new(
        "How the relay finds new events in the outbox. An event gets its number when it is inserted, and is visible once its \
         transaction commits. So a lower number can appear after a higher one.",
        "转发程序怎样在本地消息表里找到新事件。事件在插入时就分到编号，提交后才可见，所以较小的编号可能后出现。",
    ),
    values: &[
        choice(
            "unsent",
            Text::new("what is not marked as sent", "未标记为已发送的"),
            Text::new(
                "Each event has a mark of its own, so their order does not matter.",
                "每个事件都有自己的发送标记，先后顺序无关紧要。",
            ),
        ),
        mistake(
            "by-position",
            Text::new("numbers above the last one", "编号大于上一个的"),
            Text::new(
                "An event that commits after one with a higher number is never read: alice has paid, and bob gets \
                 nothing.",
                "如果编号较大的事件先提交，编号较小的就永远读不到了：alice 付了钱，bob 却没收到。",
            ),
        ),
        choice(
            "up-to-open",
            Text::new("the same, but behind open transactions", "同上，但不越过未结束的事务"),
            Text::new(
                "It reads no further than the oldest open transaction, and one that stays open holds up all events after it. \
                 In PostgreSQL the position must be the pair of transaction and number: the number alone still loses events.",
                "只读到最早的未结束事务为止；只要它不结束，后面的事件都得等着。在 PostgreSQL 里，位置必须是（事务号，编号）；\
                 只用编号仍然会丢事件。",
            ),
        ),
    ],
};
