//! The settings of a transfer by message, and their words.

use faultline_arenas::assumption::Assumption;
use faultline_arenas::commit::WORKLOAD;
use faultline_arenas::commit::words::AFTER_COMMIT;
use faultline_arenas::settings::{Quantity, Range, Switch, choice, mistake};
use faultline_kernel::text::Text;

pub(super) const GLOSS: Text = Text::new(
    "The service debits alice in its database, and a message makes bank-south credit bob. The broker holds that message \
     back until the debit has committed, as RocketMQ does.",
    "转账服务在数据库里扣 alice 的款，再用一条消息通知 bank-south 给 bob 入账。和 RocketMQ 一样，扣款提交之后，broker 才投递这条消息。",
);

pub(super) const SWITCHES: [Switch; 4] = [SEND, CHECK_BACK, CONSUMER, IMMUNITY];

pub(super) const SEND: Switch = Switch {
    name: "send",
    title: Text::new("Message", "消息"),
    gloss: Text::new(
        "When the message is sent. The broker takes no part in the database’s transaction.",
        "什么时候发消息。broker 并不参与数据库的事务。",
    ),
    values: &[
        choice(
            "transactional",
            Text::new("half message first", "先发半消息"),
            Text::new(
                "The broker holds a half message until it learns the transaction’s result. If nobody tells it, it asks.",
                "broker 先保存半消息，得知事务的结果后才投递；没有人通知，它就主动回查。",
            ),
        ),
        mistake(
            "before-commit",
            Text::new("inside the transaction", "在事务里发送"),
            Text::new(
                "The consumer can get the message before the commit, and also after a rollback.",
                "事务还没提交，消费者就可能收到消息；事务回滚了，消息也收不回来。",
            ),
        ),
        AFTER_COMMIT,
    ],
};

pub(super) const CHECK_BACK: Switch = Switch {
    name: "check-back",
    title: Text::new("Check-back", "回查"),
    gloss: Text::new(
        "What the service does when the broker asks about a half message, and the transfer has no committed row.",
        "broker 回查半消息时，如果查不到已提交的转账记录，服务怎么处理。",
    ),
    values: &[
        choice(
            "marker",
            Text::new("inserts a marker", "插入回滚标记"),
            Text::new(
                "The marker has the transfer’s unique key. So it waits for an open transaction, and bars a later one.",
                "标记和转账记录用同一个主键：事务没结束就等它，还没开始就拦住它。",
            ),
        ),
        mistake(
            "no-row-means-rollback",
            Text::new("no row means rollback", "查不到就回滚"),
            Text::new(
                "A slow transaction commits after its message was dropped.",
                "消息被丢弃之后，慢事务才提交。",
            ),
        ),
        choice(
            "no-row-means-unknown",
            Text::new("no row means unknown", "查不到就返回未知"),
            Text::new(
                "The broker asks again later. A transaction that never commits uses up all checks.",
                "broker 稍后再查。事务如果永远不提交，就会耗尽全部回查次数。",
            ),
        ),
    ],
};

pub(super) const CONSUMER: Switch = Switch {
    name: "consumer",
    title: Text::new("Consumer", "消费者"),
    gloss: Text::new(
        "Whether bank-south reads the transfer’s row before it credits bob.",
        "bank-south 入账之前，是否先查询转账记录。",
    ),
    values: &[
        choice(
            "trusts",
            Text::new("trusts the message", "直接入账"),
            Text::new("The message has all that the credit needs.", "入账所需的信息都在消息里。"),
        ),
        choice(
            "looks-for-row",
            Text::new("looks for the row first", "先查转账记录"),
            Text::new(
                "If it finds none, it drops the job, although the commit may be yet to come.",
                "查不到就放弃任务，哪怕事务只是还没提交。",
            ),
        ),
    ],
};

pub(super) const IMMUNITY: Switch = Switch {
    name: "immunity",
    title: Text::new("Immunity time", "回查免疫时间"),
    gloss: Text::new(
        "The message’s property CHECK_IMMUNITY_TIME_IN_SECONDS sets the time of the first check. It also makes that time \
         a deadline for the producer.",
        "消息属性 CHECK_IMMUNITY_TIME_IN_SECONDS 指定首次回查的时间，这个时间同时也成了生产者提交的期限。",
    ),
    values: &[
        choice(
            "off",
            Text::new("not set", "不设置"),
            Text::new(
                "The broker accepts the producer’s commit at any time, even after a check-back’s rollback.",
                "生产者的提交无论多晚，broker 都接受，哪怕回查已经回滚了消息。",
            ),
        ),
        choice(
            "on",
            Text::new("6 s", "6 秒"),
            Text::new(
                "After that, only the answer to a check-back counts.",
                "超过这个时间，就只认回查的结果。",
            ),
        ),
    ],
};

pub(super) const QUANTITIES: [Quantity; 5] = {
    let [banks, transfers, funds, ask_again] = WORKLOAD;
    [CHECKS, banks, transfers, funds, ask_again]
};

pub(super) const CHECKS: Quantity = Quantity {
    name: "checks",
    title: Text::new("Checks", "最多回查次数"),
    gloss: Text::new(
        "How often the broker checks back, every 30 s, before it gives up on a half message: transactionCheckMax.",
        "broker 每 30 秒回查一次，超过这个次数就放弃半消息，即 transactionCheckMax。",
    ),
    range: Range::Count { default: 15, least: 1, most: 100 },
};

pub(super) const SYNC_FLUSH: Assumption = Assumption {
    with: &["send transactional"],
    text: Text::new(
        "Assumes flushDiskType=SYNC_FLUSH. By default, a power failure can lose a message that RocketMQ has confirmed.",
        "前提：flushDiskType=SYNC_FLUSH。默认的异步刷盘下，断电可能丢失 RocketMQ 已确认的消息。",
    ),
};
