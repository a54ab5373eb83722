//! The table of contents.

use faultline_arenas::{agree, cache, checkout, commit, lock, queue, wallet};
use faultline_engine::words::Text;

use super::{Chapter, Cover, Listed};

const fn core(id: &'static str, en: &'static str, zh: &'static str) -> Listed {
    Listed { id, subtitle: Text::new(en, zh), is_core: true }
}

const fn further(id: &'static str, en: &'static str, zh: &'static str) -> Listed {
    Listed { is_core: false, ..core(id, en, zh) }
}

/// The chapters in teaching order.
pub static CHAPTERS: &[Chapter] = &[
    Chapter {
        id: "retries",
        title: Text::new("Retries and webhooks", "重试与回调"),
        line: Text::new(
            "Silence is not failure, and every message may come twice.",
            "没有回音不等于失败，每条消息都可能来两次。",
        ),
        arenas: &[&checkout::ARENA],
        cover: Cover {
            lesson: "did-the-charge-go-through",
            machines: [&["transfers"], &["bank-north"]],
        },
        lessons: &[
            core(
                "did-the-charge-go-through",
                "A retry after a time-out; idempotency keys",
                "超时后重试；幂等键",
            ),
            core(
                "what-a-time-out-cannot-tell-you",
                "Lost request or lost answer; the two generals",
                "请求丢了还是响应丢了；两将军问题",
            ),
            core(
                "how-an-online-payment-works",
                "Order, provider, webhook, 200",
                "下单、支付平台、回调、200",
            ),
            core("shipped-twice", "A webhook is delivered twice", "支付回调重复送达"),
            core(
                "one-click-too-many",
                "A second click makes a second payment",
                "重复点击，产生第二笔交易",
            ),
            core(
                "found-the-next-morning",
                "No webhook arrives; queries and reconciliation",
                "回调丢失；主动查单与对账",
            ),
            core(
                "the-event-nobody-published",
                "A crash between commit and publish; the outbox",
                "提交后、发消息前崩溃；本地消息表",
            ),
            further(
                "the-job-that-ran-before-the-commit",
                "Enqueueing inside a transaction; on_commit",
                "在事务里发消息；提交后回调",
            ),
            further("the-status-that-went-back", "Webhooks arrive out of order", "回调乱序到达"),
            further(
                "paid-and-cancelled",
                "A payment races the job that cancels the order",
                "支付与超时关单并发",
            ),
            further(
                "the-event-that-came-late",
                "Polling by id skips a late commit",
                "按 id 轮询，漏掉晚提交的事务",
            ),
        ],
    },
    Chapter {
        id: "balance",
        title: Text::new("Two requests, one balance", "两个请求，一个余额"),
        line: Text::new("One database is enough to lose money.", "只用一个数据库，照样会丢钱。"),
        arenas: &[&wallet::ARENA],
        cover: Cover { lesson: "double-spend", machines: [&["app-a", "app-b"], &["database"]] },
        lessons: &[
            core(
                "how-transactions-work",
                "Lost updates, isolation levels; pessimistic and optimistic locking",
                "丢失更新与隔离级别；悲观锁与乐观锁",
            ),
            core("double-spend", "Check, then debit, without a lock", "不加锁，先查余额再扣款"),
            core(
                "the-sum-that-was-checked-twice",
                "Write skew on a ledger table",
                "流水表上的写偏斜",
            ),
            core("two-rows-opposite-order", "A deadlock on two rows", "两行记录上的死锁"),
            further(
                "a-stricter-level-a-new-overdraft",
                "Repeatable read sums an old snapshot",
                "可重复读对旧快照求和",
            ),
            further(
                "two-accounts-one-limit",
                "Write skew across shards (Percolator, TiDB)",
                "跨分片的写偏斜（Percolator、TiDB）",
            ),
            further(
                "each-has-what-the-other-wants",
                "A deadlock across two servers; wait-die",
                "跨服务器的死锁；wait-die",
            ),
        ],
    },
    Chapter {
        id: "locks",
        title: Text::new("Distributed locks", "分布式锁"),
        line: Text::new(
            "Let the lock expire, release only your own, then stop trusting it.",
            "锁要会过期，只释放自己的锁，还不能只靠锁。",
        ),
        arenas: &[&lock::ARENA],
        cover: Cover {
            lesson: "the-lock-that-expired",
            machines: [&["worker-a", "worker-b"], &["bank"]],
        },
        lessons: &[
            core(
                "how-a-redis-lock-works",
                "Why a lock; SET NX PX, lease, release",
                "为什么要分布式锁；SET NX PX、租约、释放",
            ),
            core("setnx-then-the-lights-went-out", "A lock without an expiry", "没有过期时间的锁"),
            core(
                "whose-lock-did-you-delete",
                "DEL releases another worker’s lock",
                "DEL 误删了别人的锁",
            ),
            core(
                "the-lock-that-expired",
                "A pause outlasts the lease; fencing tokens",
                "暂停超过租约；栅栏令牌",
            ),
            core(
                "the-lock-that-was-released-before-the-commit",
                "Unlocking inside @Transactional",
                "在 @Transactional 方法里解锁",
            ),
            core(
                "the-replica-did-not-know",
                "A Redis failover loses the lock",
                "Redis 主从切换导致锁丢失",
            ),
            core(
                "the-job-that-ran-twice",
                "A scheduled job on several servers; ShedLock",
                "多台服务器上的定时任务；ShedLock",
            ),
            further(
                "the-lock-that-was-taken-twice",
                "Redisson’s re-entrant count and watchdog",
                "Redisson 的重入计数与看门狗",
            ),
            further(
                "the-clock-that-jumped",
                "Redlock and a clock that jumps",
                "Redlock 遇上时钟跳变",
            ),
            further(
                "a-master-came-back-empty",
                "Redlock and a master that restarts empty",
                "Redlock 的主节点重启后丢了数据",
            ),
            further("a-majority-asleep", "Redlock and a paused client", "Redlock 遇上客户端暂停"),
            further(
                "how-a-zookeeper-lock-works",
                "Sessions, numbered nodes, watches",
                "会话、临时顺序节点、监听",
            ),
            further(
                "the-sleeping-client",
                "A ZooKeeper session expires during a pause",
                "ZooKeeper 会话在暂停期间过期",
            ),
            further("the-herd", "One release wakes every waiter", "一次释放唤醒所有等待者"),
            further(
                "the-row-that-stayed",
                "A lock table or lock file after a crash",
                "崩溃后残留的锁记录和锁文件",
            ),
            further(
                "one-crash-blocks-everybody",
                "A lock without a server (Ricart–Agrawala)",
                "不靠服务器的锁（Ricart–Agrawala）",
            ),
        ],
    },
    Chapter {
        id: "queues",
        title: Text::new("Jobs and queues", "任务与队列"),
        line: Text::new(
            "At most once, or at least once with a key.",
            "要么至多一次，要么至少一次再加幂等键。",
        ),
        arenas: &[&queue::ARENA],
        cover: Cover {
            lesson: "the-task-that-died-with-its-worker",
            machines: [&["redis"], &["worker-a", "worker-b"]],
        },
        lessons: &[
            core("the-task-that-died-with-its-worker", "BRPOP loses a job", "BRPOP 会丢任务"),
            core(
                "slow-is-not-dead",
                "A job that is put back runs twice",
                "重新入队的任务执行了两次",
            ),
            further(
                "the-batch-that-took-too-long",
                "A Kafka consumer misses its poll",
                "Kafka 消费者没有按时 poll",
            ),
            further("one-transaction", "A job table with SKIP LOCKED", "用 SKIP LOCKED 实现任务表"),
            further(
                "an-hour-ahead",
                "A claim judged by the worker’s clock",
                "用 worker 的时钟判断任务是否超时",
            ),
        ],
    },
    Chapter {
        id: "caches",
        title: Text::new("Caches", "缓存"),
        line: Text::new("A copy can be out of date.", "缓存里的值可能已经过时。"),
        arenas: &[&cache::ARENA],
        cover: Cover {
            lesson: "the-balance-that-came-back",
            machines: [&["database"], &["memcached"]],
        },
        lessons: &[
            core(
                "the-balance-that-came-back",
                "Cache-aside stores an old value",
                "旁路缓存回填了旧值",
            ),
            further(
                "two-payments-one-balance",
                "Approving a payment on a cached balance",
                "凭缓存里的余额批准付款",
            ),
            further(
                "the-stampede",
                "A hot key expires, and everybody reads the database",
                "热点键过期，请求全部打到数据库",
            ),
            further("one-node-more", "Modulo against consistent hashing", "取模与一致性哈希"),
        ],
    },
    Chapter {
        id: "transactions",
        title: Text::new("Distributed transactions", "分布式事务"),
        line: Text::new(
            "Two databases, one transfer: wait, or undo.",
            "两个数据库，一笔转账：要么等待，要么撤销。",
        ),
        arenas: &[&commit::ARENA],
        cover: Cover { lesson: "in-doubt-for-ever", machines: [&["transfers"], &["bank-north"]] },
        lessons: &[
            core("how-two-phase-commit-works", "Prepare, vote, decide", "准备、投票、决定"),
            core(
                "in-doubt-for-ever",
                "2PC blocks when the coordinator dies",
                "协调者崩溃，2PC 阻塞",
            ),
            core(
                "how-sagas-and-tcc-work",
                "Commit and compensate, or reserve and confirm",
                "先提交再补偿，或先冻结再确认",
            ),
            core("bob-has-spent-it", "A saga compensates too late", "Saga 的补偿来得太晚"),
            core(
                "the-try-that-came-late",
                "TCC: a Try arrives after its Cancel, and hangs",
                "TCC 的悬挂：Try 比 Cancel 晚到",
            ),
            further(
                "the-half-message",
                "RocketMQ’s transactional message, and its check-back",
                "RocketMQ 的事务消息与回查",
            ),
            further(
                "atomic-is-not-isolated",
                "A read between 2PC’s commits; two-phase locking, MVCC",
                "在 2PC 的两次提交之间读取；两阶段锁与 MVCC",
            ),
            further(
                "the-saga-that-gave-up",
                "A step arrives after its compensation; the barrier",
                "步骤比补偿晚到；子事务屏障",
            ),
            further(
                "the-refund-that-bounced",
                "A compensation fails for good; a person repairs it",
                "补偿彻底失败；转人工修复",
            ),
            further(
                "the-cancel-that-made-money",
                "TCC: an empty rollback refunds what was never taken",
                "TCC 的空回滚：退回从未冻结的钱",
            ),
            further(
                "the-forgotten-promise",
                "A 2PC vote that was not on disk",
                "2PC 的投票没有落盘",
            ),
            further(
                "the-transaction-nobody-ended",
                "XA without a recovery job",
                "XA 事务没有恢复任务",
            ),
            further(
                "three-phases-and-a-partition",
                "3PC splits under a partition",
                "网络分区下，3PC 的决定不一致",
            ),
            further(
                "the-undo-that-undid-nothing",
                "A dirty write past the global lock",
                "绕过全局锁的脏写",
            ),
        ],
    },
    Chapter {
        id: "consensus",
        title: Text::new("Replicas and consensus", "副本与共识"),
        line: Text::new(
            "From one disk to two servers to a majority.",
            "从一块磁盘，到主备两台，再到多数派。",
        ),
        arenas: &[&agree::ARENA],
        cover: Cover {
            lesson: "two-leaders-in-one-term",
            machines: [&["replica-a"], &["replica-b"]],
        },
        lessons: &[
            core(
                "the-backup-took-over-too-soon",
                "Split brain after a failover",
                "主备切换后的脑裂",
            ),
            core("how-raft-works", "Terms, votes, and a split vote", "任期、投票、选票瓜分"),
            core("how-raft-replicates", "Log, commit, heartbeat", "日志复制、提交、心跳"),
            core(
                "how-raft-heals",
                "A partition and its repair; pre-vote",
                "网络分区与日志修复；预投票",
            ),
            core(
                "the-balance-from-yesterday",
                "A stale read from a replaced Raft leader",
                "从 Raft 的旧领导者读到旧数据",
            ),
            further(
                "answer-or-be-right",
                "A partition that stays; linearizability and CAP",
                "持续的网络分区；线性一致性与 CAP",
            ),
            further(
                "where-was-i",
                "Write-ahead log, checkpoint, torn write",
                "预写日志、检查点、只写了一半的记录",
            ),
            further(
                "two-leaders-in-one-term",
                "A Raft vote that was not on disk",
                "Raft 的投票没有落盘",
            ),
            further(
                "figure-7",
                "Six logs from the Raft paper; the election restriction",
                "Raft 论文里的六份日志；选举限制",
            ),
            further(
                "figure-8",
                "Both endings of the Raft paper’s example",
                "Raft 论文中这个例子的两种结局",
            ),
            further(
                "committed-almost",
                "Raft commits an entry of an old term",
                "Raft 提交了旧任期的日志",
            ),
            further(
                "how-paxos-works",
                "Promise, accept, and why majorities overlap",
                "承诺、接受，以及多数派为何必有交集",
            ),
            further(
                "two-proposers-no-progress",
                "Paxos livelock; random back-off",
                "Paxos 活锁；随机退避",
            ),
            further(
                "the-hole-in-the-ledger",
                "A Multi-Paxos leader skips a slot",
                "Multi-Paxos 的领导者跳过了一个槽位",
            ),
            further("nobody-waits", "2PC with three coordinators", "有三个协调者的 2PC"),
            further(
                "declined-because-of-a-crash",
                "A blocked 2PC stops other payments; Paxos Commit",
                "阻塞的 2PC 连累其他付款；Paxos 提交",
            ),
        ],
    },
];
