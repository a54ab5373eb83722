//! Synonyms of the words that describe symptoms, and aliases of technical terms.

/// Pairs of a word used in topic names and its comma-separated synonyms.
pub(super) const ALL: &[(&str, &str)] = &[
    (
        "twice",
        "again, duplicate, two times, three times, second time, multiple times, several times, \
         more than once, repeat, repeatedly, double, redelivered, reprocessed, 2 times, 3 times, 重新, 重复, 两次, 两遍, 多次, 几次, 再次, 又",
    ),
    (
        "lost",
        "lose, losing, missing, gone, vanished, disappeared, dropped, skipped, never arrived, \
         never came, never got, never received, not received, not arrive, 丢, 不见, 消失, 漏, \
         没了, 没收到, 没有收到, 收不到",
    ),
    (
        "stale",
        "old, outdated, previous, out of date, not updated, 旧, 老的, 过时, 没更新, 没有更新, 没变, \
         之前的, 原来的",
    ),
    (
        "stuck",
        "hang, hung, forever, for ever, blocked, never finishes, never completes, 卡在, 卡死, 阻塞, 一直",
    ),
    (
        "concurrent",
        "concurrently, same time, at once, simultaneous, simultaneously, parallel, both, \
         concurrency, two servers, two workers, two instances, two clients, two people, two threads, \
         two processes, two nodes, multiple, more than one, 同时, 并发, 两台, 多台, 多个, 多线程, 两个线程",
    ),
    (
        "inconsistent",
        "differ, different, disagree, mismatch, not match, out of sync, 不同步, 不一致, 不一样, 对不上",
    ),
    ("negative", "minus, 负数, 负的, 为负, 变负"),
    ("overloaded", "spike, hammered, flooded, 打挂, 打满, 打爆, 飙升"),
    ("expiry", "expired, expiration, ran out, 过期, 到期"),
    (
        "job",
        "task, message, consumer, consume, consumption, cron, email, MQ, RabbitMQ, RocketMQ, SQS, 任务, 作业, 消息, 消费, 邮件",
    ),
    ("charged", "paid, pay, payment, billed, debited, deducted, refund, 扣, 付款, 支付, 退款"),
    (
        "data",
        "value, record, read, write, price, profile, page, 数据, 值, 记录, 读到, 查到, 页面, 价格",
    ),
    ("balance", "wallet, account, stock, inventory, withdraw, withdrawal, 余额, 账户, 库存, 提现"),
    ("money", "funds, transfer, deposit, 钱, 转账, 资金"),
    ("webhook", "callback, notification, notify, IPN, 回调, 通知"),
    ("leader", "master, primary, 主节点, 主库, 领导者"),
    ("database", "DB, MySQL, Postgres, PostgreSQL, 数据库"),
    ("replica", "slave, standby, follower, replication, 主从, 从库, 从节点, 备库, 副本"),
    ("rollback", "roll back, rolled back, abort, 回滚"),
    ("transaction", "事务"),
    ("cache", "memcached, invalidate, 缓存"),
    ("lock", "mutex, RLock, 锁"),
    ("release", "unlock, 释放, 解锁"),
    (
        "renew",
        "renewal, extend, 延长, refresh, watchdog, keepalive, 续期, 续租, 续约, 续借, 看门狗",
    ),
    (
        "crash",
        "restart, reboot, kill, SIGKILL, died, dies, shutdown, went down, OOM, 宕机, 重启, 崩溃, 挂了, 挂掉",
    ),
    ("failed", "failure, exception, 失败, 异常"),
    ("node", "cluster, member, peer, 节点, 集群"),
    ("overwrite", "overwritten, override, overridden, 覆盖"),
    ("delay", "lag, behind, 延迟, 未同步"),
    ("update", "更新"),
    ("timeout", "time out, timed out, 超时"),
    ("order", "订单, 下单"),
    ("event", "outbox, 事件"),
    ("shipped", "ship, shipment, 发货"),
];

/// The negations, which count as "lost". That is only a guess: it fits "job not run", but not "job not shown".
pub(super) const NEGATIONS: (&str, &str) =
    ("lost", "not, never, no, doesn’t, don’t, didn’t, isn’t, won’t, 没有, 无法, 未, 不执行, 不到");

/// Pairs of a lower-case alias and the name that lessons, protocols and the glossary use.
pub(super) const OTHER_NAMES: &[(&str, &str)] = &[
    ("watcher", "watch"),
    ("zk", "zookeeper"),
    ("红锁", "redlock"),
    ("文件锁", "锁文件"),
    ("一致性算法", "共识"),
    ("一致性协议", "共识"),
    ("共识算法", "共识"),
    ("共识协议", "共识"),
];
