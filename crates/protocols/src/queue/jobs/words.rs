use faultline_arenas::queue::WORKLOAD;
use faultline_arenas::settings::{Quantity, Range, Switch, choice, mistake};
use faultline_kernel::Span;
use faultline_kernel::text::Text;

pub(super) const JOBS: Text = Text::new(
    "Jobs are rows. A worker locks the first free one with FOR UPDATE SKIP LOCKED, and keeps its transaction open while \
     it works. If it dies, the row is free again.",
    "任务是表中的行。worker 用 FOR UPDATE SKIP LOCKED 锁定第一个空闲的行，处理期间一直不提交事务。worker 死亡后，该行\
     重新变为空闲。",
);

pub(super) const SWITCHES: [Switch; 1] = [EFFECT];

pub(super) const EFFECT: Switch = Switch {
    name: "effect",
    title: Text::new("Credit", "入账"),
    gloss: Text::new(
        "Whether the account changes in the same transaction as the job.",
        "账户的变更是否与任务在同一个事务里。",
    ),
    values: &[
        choice(
            "in-transaction",
            Text::new("in the job’s transaction", "与任务同一事务"),
            Text::new(
                "The account changes and the job ends, or neither. No key is needed.",
                "要么账户变更且任务完成，要么都不发生。不需要幂等键。",
            ),
        ),
        mistake(
            "outside-transaction",
            Text::new("outside of it", "在事务之外"),
            Text::new(
                "The credit is committed by itself. If the worker dies before it ends the job, the next one credits \
                 again.",
                "入账单独提交。如果 worker 在标记任务完成之前死亡，下一个 worker 会再次入账。",
            ),
        ),
    ],
};

pub(super) const QUANTITIES: [Quantity; 5] = {
    let [top_ups, workers, work, slower] = WORKLOAD;
    [IDLE_TIMEOUT, top_ups, workers, work, slower]
};

pub(super) const IDLE_TIMEOUT: Quantity = Quantity {
    name: "idle-timeout",
    title: Text::new("Idle time-out", "空闲超时"),
    gloss: Text::new(
        "How long a worker may hold a row without a word: idle_in_transaction_session_timeout. A longer job is rolled \
         back every time, and never ends. With 0s it is off, as in PostgreSQL by default: then a dead worker keeps its row.",
        "worker 占着一行、没有任何动静，最多允许多久，对应 idle_in_transaction_session_timeout。比它更久的任务每次都会回\
         滚，永远做不完。0s 表示关闭，也是 PostgreSQL 的默认值：这时死掉的 worker 会一直占着那一行。",
    ),
    range: Range::Time { default: Span::s(60), least: Span::ZERO, most: Span::s(86_400) },
};
