//! Maps symptoms and technical terms to lessons that describe them in other words.

use faultline_engine::words::Text;

/// The symptoms that the finder offers.
pub(crate) const SYMPTOMS: &[Text] = &[
    Text::new("charged twice", "重复扣款"),
    Text::new("balance below zero", "余额为负"),
    Text::new("lost order", "掉单"),
    Text::new("payment stuck", "支付卡住"),
    Text::new("job ran twice", "任务重复执行"),
    Text::new("two leaders", "脑裂"),
];

/// The figures of the Raft paper, each with its comma-separated names.
pub(super) const FIGURES: [(&str, &str); 2] = [
    ("figure 7, figure7, fig 7, fig7, 图 7, 图七", "figure-7"),
    ("figure 8, figure8, fig 8, fig8, 图 8, 图八", "figure-8"),
];

/// Pairs of comma-separated names and the lesson that introduces them.
pub(super) const INTRODUCTIONS: &[(&str, &str)] = &[
    ("Redis, distributed lock, 分布式锁", "how-a-redis-lock-works"),
    ("ZooKeeper", "how-a-zookeeper-lock-works"),
    (
        "2PC, two-phase commit, distributed transaction, 两阶段提交, 二阶段提交, 分布式事务",
        "how-two-phase-commit-works",
    ),
    ("TCC, saga", "how-sagas-and-tcc-work"),
    ("Raft", "how-raft-works"),
    ("Paxos", "how-paxos-works"),
];

/// Pairs of comma-separated names and the lessons to read first. A query matches a name if it
/// contains the name's words, or their [synonyms](super::synonyms), in any order.
pub(super) const ALL: &[(&str, &[&str])] = &[
    (
        "double spend, double spending, overdraft, overselling, race condition, check then act, \
         below zero, negative balance, overdrawn, oversold, oversell, negative stock, \
         spent twice, concurrent balance, concurrent order, 线程 并发, update balance, flash sale, 秒杀, concurrent update, overwrite, \
         双花, 双重支付, 透支, 超卖, 竞态, 余额为负, 余额 负数, 扣成负, 负余额, \
         库存为负, 超扣, 并发扣款",
        &[
            "double-spend",
            "the-sum-that-was-checked-twice",
            "two-payments-one-balance",
            "two-accounts-one-limit",
            "bob-has-spent-it",
        ],
    ),
    (
        "double charge, double payment, duplicate payment, idempotency, idempotent, \
         charged twice, paid twice, pays twice, debited twice, billed twice, duplicate charge, \
         retry, 重复扣款, 重复支付, 幂等, 扣了两次, 扣款两次, 扣两次, 付了两次, 重复扣费, 多扣, \
         重试",
        &[
            "did-the-charge-go-through",
            "one-click-too-many",
            "the-lock-that-expired",
            "slow-is-not-dead",
        ],
    ),
    (
        "lock expiry, lock expiration, lock timeout, lease expiry, TTL, GC pause, fencing token, \
         concurrent lock, two hold lock, lock acquired twice, lock released early, lock premature, 锁过期, 锁超时, 锁失效",
        &[
            "the-lock-that-expired",
            "whose-lock-did-you-delete",
            "the-sleeping-client",
            "the-clock-that-jumped",
        ],
    ),
    (
        "distributed lock, distributed locking, mutual exclusion, mutex, 分布式锁, 互斥",
        &[
            "how-a-redis-lock-works",
            "the-lock-that-expired",
            "whose-lock-did-you-delete",
            "the-replica-did-not-know",
            "setnx-then-the-lights-went-out",
            "the-sleeping-client",
        ],
    ),
    (
        "lock renew, lease renew, reentrant, re-entrant, reentrancy, 重入",
        &["the-lock-that-was-taken-twice", "the-lock-that-expired", "the-sleeping-client"],
    ),
    (
        "release another lock, release other lock, delete other lock, lock owner, not locked by current thread, \
         IllegalMonitorStateException, LockNotOwnedError, release lock atomic, release lock expiry, release lock timeout, \
         误删, 别人 锁, 其他 release 锁, release 原子",
        &["whose-lock-did-you-delete", "the-lock-that-expired"],
    ),
    (
        "SETNX, lock expiry atomic, lock crash, 加锁 原子",
        &["setnx-then-the-lights-went-out", "how-a-redis-lock-works", "the-row-that-stayed"],
    ),
    (
        "lock failover, lock replica, lock leader lost, lock Sentinel",
        &["the-replica-did-not-know", "a-master-came-back-empty"],
    ),
    (
        "session expiry, connection loss, ephemeral, 会话 expiry, 临时节点",
        &["the-sleeping-client", "how-a-zookeeper-lock-works"],
    ),
    (
        "distributed transaction, atomic commit, 分布式事务, 原子提交",
        &[
            "how-two-phase-commit-works",
            "how-sagas-and-tcc-work",
            "in-doubt-for-ever",
            "the-event-nobody-published",
            "bob-has-spent-it",
            "the-try-that-came-late",
            "the-undo-that-undid-nothing",
            "three-phases-and-a-partition",
        ],
    ),
    (
        "prepared transaction, prepare transaction, pg_prepared_xacts, xa recover, xa prepare, orphaned transaction, 预备事务, 悬挂事务, 残留事务",
        &["the-transaction-nobody-ended"],
    ),
    (
        "kafka, consumer group, max.poll.interval.ms, max.poll.records, enable.auto.commit, commitfailedexception, \
         rebalance, offset, 消费者组, 再均衡, 重平衡, 位点, 偏移量",
        &["the-batch-that-took-too-long"],
    ),
    (
        "cron job two servers, scheduled job two servers, cron twice, scheduled twice, scheduler twice, \
         定时任务 两台服务器, 定时任务 多实例, 定时 twice, 调度 twice",
        &["the-job-that-ran-twice"],
    ),
    (
        "write skew, snapshot isolation, 写偏斜, 写偏序, 快照隔离",
        &["two-accounts-one-limit", "the-sum-that-was-checked-twice"],
    ),
    (
        "isolation level, lost update, repeatable read, read committed, serializable, MVCC, \
         InnoDB, 隔离级别, 丢失更新, 可重复读, 读已提交, 可串行化",
        &[
            "how-transactions-work",
            "double-spend",
            "the-sum-that-was-checked-twice",
            "a-stricter-level-a-new-overdraft",
        ],
    ),
    (
        "two-phase locking, 2PL, global snapshot, distributed snapshot, distributed MVCC, read skew, \
         fractured read, half transfer, wrong total, 两阶段锁, 二阶段锁, 两段锁, 两阶段加锁, 全局快照, \
         全局一致性读, 读偏斜, 总额 不对",
        &["atomic-is-not-isolated"],
    ),
    (
        "Transactional, Spring, 事务注解, 事务里加锁",
        &["the-lock-that-was-released-before-the-commit"],
    ),
    (
        "dual write, transactional outbox, outbox crash, lost event, missing event, event never, \
         money never arrived, 双写, 本地消息表, 事件丢失, 消息没发, 没到账, 未到账",
        &["the-event-nobody-published", "the-event-that-came-late"],
    ),
    (
        "enqueue before commit, job before commit, on_commit, after_commit, afterCommit, DoesNotExist, \
         RecordNotFound, job rollback, job transaction, 事务未提交, 提交前发消息, 消费者查不到",
        &["the-job-that-ran-before-the-commit", "the-half-message"],
    ),
    ("sequence gap, skipped id, pg_snapshot_xmin, 自增 乱序", &["the-event-that-came-late"]),
    (
        "compensation failed, confirm failed, cancel failed, TCC failed, TCC inconsistent, saga inconsistent, 补偿 failed",
        &["how-sagas-and-tcc-work", "bob-has-spent-it", "the-try-that-came-late"],
    ),
    (
        "acknowledge, acknowledgement, ack, nack, redelivery, auto commit, 手动确认, 自动确认, 消息确认",
        &["the-task-that-died-with-its-worker", "slow-is-not-dead", "the-batch-that-took-too-long"],
    ),
    ("outbox", &["the-event-nobody-published", "the-event-that-came-late"]),
    (
        "dirty write, dirty data, global lock, rollback failed, Seata rollback, Seata inconsistent, \
         rollback overwrite, 脏写, 全局锁",
        &["the-undo-that-undid-nothing", "bob-has-spent-it"],
    ),
    (
        "cancel before try, cancel without try, try after cancel, 悬挂",
        &["the-try-that-came-late", "the-cancel-that-made-money"],
    ),
    (
        "coordinator crash, 2PC crash, 2PC recovery, 协调者 crash",
        &["in-doubt-for-ever", "the-forgotten-promise", "the-transaction-nobody-ended"],
    ),
    (
        "stalled, visibility timeout, job timeout, long running job, ack timeout",
        &["slow-is-not-dead", "the-batch-that-took-too-long", "the-task-that-died-with-its-worker"],
    ),
    (
        "RocketMQ, transactional message, half message, check-back, checkLocalTransaction, \
         事务消息, 半消息, 回查",
        &["the-half-message"],
    ),
    (
        "webhook, callback, notification, Stripe, Alipay, WeChat Pay, 回调, 异步通知, 支付宝, \
         微信支付",
        &[
            "shipped-twice",
            "the-status-that-went-back",
            "paid-and-cancelled",
            "found-the-next-morning",
        ],
    ),
    (
        "lost order, reconciliation, reconcile, paid unpaid, order unpaid, missing order, \
         missing webhook, lost webhook, lost 异步通知, lost 支付 webhook, paid pending, 付款 未支付, no webhook, webhook never, 掉单, 对账, 查单, 补单, 丢单, \
         漏单, 回调丢失, 没收到回调, 未收到回调, 订单 未支付",
        &["found-the-next-morning", "paid-and-cancelled"],
    ),
    (
        "deadlock, lock wait timeout, wait each other, 死锁, 锁等待超时, 互相等, 相互等",
        &["two-rows-opposite-order", "each-has-what-the-other-wants"],
    ),
    (
        "split brain, network partition, two masters, two primaries, 脑裂, 网络分区, 双主, \
         两个主",
        &[
            "the-backup-took-over-too-soon",
            "two-leaders-in-one-term",
            "how-raft-heals",
            "three-phases-and-a-partition",
        ],
    ),
    (
        "stale data, read own writes, read after write, 旧数据",
        &["the-balance-that-came-back", "the-balance-from-yesterday"],
    ),
    (
        "stale reads, linearizability, replication lag, stale replica, stale leader data, linearizable, \
         consistent read, replica lag, replica delay, replica read, read write splitting, read write separation, \
         ReadIndex, lease read, follower read, 刚写入, 读写分离, 旧读, 线性一致, \
         主从延迟, 从库 stale, inconsistent read, 余额 不一致, 查询 不一致",
        &["the-balance-from-yesterday", "answer-or-be-right"],
    ),
    (
        "cache invalidation, cache consistency, stale cache, old balance, stale balance, \
         wrong balance, cache inconsistent, cache race, cache update, cache evict, cache delete, 缓存 更新, 缓存 删除, 双删, 双写一致, \
         缓存一致性, 缓存失效, 旧余额, 余额不对, 缓存 不一致, \
         缓存 一致, 脏数据",
        &["the-balance-that-came-back"],
    ),
    (
        "thundering herd, cache stampede, dogpile, database overloaded, load spike, hot key, \
         惊群, 缓存击穿, 缓存雪崩, 数据库 打挂, 数据库 打满, 热点",
        &["the-stampede", "the-herd"],
    ),
    ("database transaction", &["how-transactions-work", "double-spend"]),
    (
        "replica inconsistent, node inconsistent, replica lost, replica diverge, failover, 主从切换",
        &[
            "the-backup-took-over-too-soon",
            "the-replica-did-not-know",
            "the-balance-from-yesterday",
        ],
    ),
    ("phantom, phantom read, 幻读", &["the-sum-that-was-checked-twice", "how-transactions-work"]),
    ("total order broadcast, atomic broadcast, 全序广播, 原子广播", &["how-raft-replicates"]),
    ("consistent hashing, 一致性哈希", &["one-node-more"]),
    (
        "clock skew, clock drift, NTP, 时钟漂移, 时钟回拨",
        &["an-hour-ahead", "the-clock-that-jumped"],
    ),
    (
        "exactly once, at least once, lost message, message queue, 消息丢失, 消息队列",
        &["the-task-that-died-with-its-worker", "slow-is-not-dead", "one-transaction"],
    ),
    (
        "timeout, time out, timed out, 超时",
        &[
            "did-the-charge-go-through",
            "what-a-time-out-cannot-tell-you",
            "slow-is-not-dead",
            "paid-and-cancelled",
        ],
    ),
    (
        "two generals, coordinated attack, 两将军问题, 两将军, 两军问题, 两个将军",
        &["what-a-time-out-cannot-tell-you"],
    ),
    (
        "duplicate order, order twice, 订单 重复, 重复下单, 重复提交",
        &["one-click-too-many", "did-the-charge-go-through", "shipped-twice"],
    ),
    (
        "double click, second click, clicked twice, second attempt, two payments, PaymentIntent, out_trade_no, \
         paid order expired, 重复点击, 点了两次, 连点, 再次支付, 换单号",
        &["one-click-too-many"],
    ),
    (
        "cron, scheduler, job scheduling, scheduled job, scheduled task, ShedLock, Quartz, \
         定时任务, 任务调度, 分布式任务, 分布式调度",
        &["the-job-that-ran-twice", "the-task-that-died-with-its-worker", "slow-is-not-dead"],
    ),
    (
        "saga timeout, saga deadline, saga gives up, barrier, DTM, empty compensation, late step, Saga 超时, 子事务屏障, 空补偿",
        &["the-saga-that-gave-up", "the-try-that-came-late"],
    ),
    (
        "compensation fails, failed compensation, refund fails, undo fails, continueWithError, dead letter, \
         补偿失败, 退款失败, 人工介入, 死信",
        &["the-refund-that-bounced"],
    ),
    (
        "rollback fails, dirty undo log, 回滚失败",
        &["the-refund-that-bounced", "the-undo-that-undid-nothing"],
    ),
    ("inbox, slow webhook, 收件箱, 回调 异步处理", &["shipped-twice"]),
    (
        "optimistic lock, pessimistic lock, row lock, for update, 乐观锁, 悲观锁, 行锁",
        &["how-transactions-work", "double-spend", "two-rows-opposite-order"],
    ),
    (
        "saga, compensation, 补偿",
        &["bob-has-spent-it", "how-sagas-and-tcc-work", "the-try-that-came-late"],
    ),
    (
        "eventual consistency, eventually consistent, 最终一致",
        &["how-sagas-and-tcc-work", "the-event-nobody-published"],
    ),
    ("Sentinel, 哨兵", &["the-replica-did-not-know"]),
    ("Paxos", &["how-paxos-works"]),
    ("Raft", &["how-raft-works", "how-raft-replicates", "how-raft-heals"]),
    (FIGURES[0].0, &["figure-7"]),
    (FIGURES[1].0, &["figure-8", "committed-almost"]),
    (
        "split vote, RequestVote, Raft term, Raft vote, 选举, 任期, 平票, 选票瓜分",
        &["how-raft-works"],
    ),
    (
        "log replication, replicated log, AppendEntries, commit index, heartbeat, Raft log, Raft commit, \
         日志复制, 复制日志, 日志同步, 心跳, Raft 日志",
        &["how-raft-replicates", "committed-almost"],
    ),
    (
        "Raft partition, Raft network partition, log repair, log conflict, resync, catch up, rejoin, pre-vote, PreVote, no-op, \
         Raft 分区, Raft 网络分区, 日志修复, 日志冲突, 预投票, 空操作",
        &["how-raft-heals"],
    ),
    (
        "CAP, CAP theorem, Brewer, partition tolerance, consistency availability, minority read, \
         CAP 定理, CAP 理论, 分区容错, 分区容忍, 一致性 可用性, 少数派",
        &["answer-or-be-right"],
    ),
    (
        "fault tolerance, fault tolerant, high availability, 容错, 高可用",
        &["how-raft-works", "the-backup-took-over-too-soon", "how-raft-heals", "where-was-i"],
    ),
    (
        "how 2PC work, how two phase commit work, 2PC 原理, 两阶段提交 原理",
        &["how-two-phase-commit-works"],
    ),
    ("empty rollback, 空回滚", &["the-cancel-that-made-money", "the-try-that-came-late"]),
    ("livelock, 活锁", &["two-proposers-no-progress"]),
    (
        "consensus, leader election, 共识, 选主",
        &[
            "how-raft-works",
            "how-paxos-works",
            "how-raft-replicates",
            "how-raft-heals",
            "two-leaders-in-one-term",
            "committed-almost",
            "the-hole-in-the-ledger",
        ],
    ),
    (
        "stuck, hangs, pending forever, frozen, in doubt, 卡住, 卡单, 一直处理中, 一直支付中, \
         冻结",
        &[
            "in-doubt-for-ever",
            "the-try-that-came-late",
            "the-status-that-went-back",
            "found-the-next-morning",
            "setnx-then-the-lights-went-out",
            "two-rows-opposite-order",
        ],
    ),
    (
        "lock stuck, Redis deadlock, Redisson deadlock, lock never released, lock not released, stale lock, 锁不释放, 锁没释放, \
         锁未释放, 锁 卡住",
        &[
            "setnx-then-the-lights-went-out",
            "the-lock-that-was-taken-twice",
            "the-row-that-stayed",
            "one-crash-blocks-everybody",
        ],
    ),
    (
        "job twice, event twice, concurrent job, \
         task twice, ran twice, processed twice, consumed twice, credited twice, \
         duplicate job, duplicate task, duplicate message, 重复执行, 重复消费, 重复入账, \
         重复到账, 执行了两次, 跑了两次",
        &["slow-is-not-dead", "the-job-that-ran-twice", "one-transaction", "an-hour-ahead"],
    ),
    (
        "lost job, lost task, missing job, job crash, job disappeared, job never ran, 任务 丢, 任务没执行, \
         丢消息",
        &["the-task-that-died-with-its-worker", "the-event-nobody-published"],
    ),
    (
        "shipped twice, webhook twice, status twice, payment webhook twice, 支付 webhook twice, \
         delivered twice, duplicate webhook, duplicate callback, 重复发货, \
         重复回调, 重复通知",
        &["shipped-twice"],
    ),
    (
        "out of order, webhook out of order, wrong status, status overwrite, status reverted, 乱序, 回调乱序, 状态回退, 状态倒退",
        &["the-status-that-went-back", "the-event-that-came-late", "the-try-that-came-late"],
    ),
    ("paid cancelled, paid canceled, 关单, 订单 取消", &["paid-and-cancelled"]),
    (
        "two leaders, concurrent leader, 两个 leader, 两个领导者",
        &["two-leaders-in-one-term", "the-backup-took-over-too-soon", "the-balance-from-yesterday"],
    ),
    (
        "money missing, money lost, money disappeared, data loss, lost data, lost write, 丢钱, \
         钱不见, 钱少了, 资损, 数据丢失, 丢数据",
        &[
            "the-backup-took-over-too-soon",
            "the-event-nobody-published",
            "the-forgotten-promise",
            "committed-almost",
            "where-was-i",
        ],
    ),
    (
        "WAL, fsync, power failure, power loss, corrupt, torn write, 损坏, 断电, 刷盘",
        &["where-was-i", "the-forgotten-promise", "a-master-came-back-empty"],
    ),
];
