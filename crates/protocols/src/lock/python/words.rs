use faultline_arenas::assumption::Assumption;
use faultline_kernel::text::Text;

pub(super) const WORKER: Text = Text::new(
    "Your own Python: paste the function that pays an order, with the lock around it. Each worker runs it, \
     and talks to a simulated Redis and bank.",
    "你自己的 Python：贴上支付订单的函数，连同外面那层锁。每个 worker 都会运行它，和模拟的 Redis、银行通信。",
);

pub(super) const RESETS_TAKE_A_SECOND: Assumption = Assumption {
    with: &["no-answer reset"],
    text: Text::new(
        "Assumes that each failed try takes 1 s. A stopped Redis refuses at once (no-answer=refused), so redis-py’s default retries end after about 4 s, not 11 s.",
        "前提：每次失败的尝试耗时 1 秒。Redis 停止后连接会立即被拒绝（no-answer=refused），所以 redis-py 的默认重试约 4 秒就会用完，而不是 11 秒。",
    ),
};
