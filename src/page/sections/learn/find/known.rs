//! Products and concepts that users search for, each with the closest protocol and a note on the differences.

use faultline_engine::words::Text;

pub(crate) struct Known {
    pub names: &'static [&'static str],
    /// The closest protocol, as `arena/protocol`.
    pub nearest: &'static str,
    /// The note for the user. `{}` stands for the name that was searched for.
    pub word: Text,
}

const fn known(
    names: &'static [&'static str],
    nearest: &'static str,
    en: &'static str,
    zh: &'static str,
) -> Known {
    Known { names, nearest, word: Text::new(en, zh) }
}

pub(super) const ALL: &[Known] = &[
    known(
        &["Quartz", "XXL-JOB", "PowerJob"],
        "lock/scheduled",
        "{} is not here itself. The nearest is a scheduled job with ShedLock.",
        "这里没有 {} 本身。最接近的是使用 ShedLock 的定时任务。",
    ),
    known(
        &["Curator", "InterProcessMutex"],
        "lock/zookeeper-sequential",
        "Curator’s InterProcessMutex is a queue of ephemeral nodes, like this lock.",
        "Curator 的 InterProcessMutex 就是这种临时顺序节点排成的队列。",
    ),
    known(
        &["Consul", "Kubernetes lease"],
        "lock/etcd",
        "{} is not here itself. The nearest is the lock with a lease in etcd.",
        "这里没有 {} 本身。最接近的是 etcd 租约锁。",
    ),
    known(
        &["XA", "JTA", "Atomikos", "Narayana", "MSDTC"],
        "commit/xa",
        "XA is the interface through which databases take part in two-phase commit.",
        "XA 是数据库参与两阶段提交的接口。",
    ),
    known(
        &["Seata"],
        "commit/tcc",
        "Seata’s TCC mode works like this. Its default, the AT mode, is “Seata AT”.",
        "Seata 的 TCC 模式就是这样。它默认的 AT 模式见“Seata AT 模式”。",
    ),
    known(
        &["Temporal", "Cadence", "Camunda", "AWS Step Functions"],
        "commit/saga",
        "Workflow engines are not here themselves. The nearest is a saga that keeps its log on disk.",
        "这里没有工作流引擎本身。最接近的是把日志写入磁盘的 Saga。",
    ),
    known(
        &["Stripe", "PayPal", "Adyen", "Alipay", "WeChat Pay", "支付宝", "微信支付"],
        "checkout/webhooks",
        "{} is not here itself. This provider notifies by the rules of Stripe and WeChat Pay. For idempotency keys, see the card \
         payment.",
        "这里没有 {} 本身。这个支付平台的回调规则取自 Stripe 和微信支付。幂等键请看银行卡支付。",
    ),
    known(
        &["Debezium"],
        "commit/outbox",
        "{} is not here itself. This is an outbox, with a relay that reads it from the table.",
        "这里没有 {} 本身。这里是本地消息表，由转发程序从表里读取事件。",
    ),
    known(
        &["TiDB", "TiKV"],
        "commit/percolator",
        "TiDB’s transactions are based on Percolator.",
        "TiDB 的事务基于 Percolator。",
    ),
    known(
        &["Spanner", "CockroachDB", "YugabyteDB"],
        "commit/paxos-commit",
        "{} is not here itself. Like Paxos Commit, it keeps the outcome of a transaction on a majority of replicas.",
        "这里没有 {} 本身。它和 Paxos Commit 一样，把事务的结果保存在多数副本上。",
    ),
    known(
        &["Pulsar", "Kinesis"],
        "queue/kafka",
        "{} is not here itself. The question is the same as in Kafka: store the position before the work, or after it?",
        "这里没有 {} 本身。但问题与 Kafka 相同：先记下位点再处理，还是处理完再记？",
    ),
    known(
        &["SQS", "RabbitMQ", "Google Pub/Sub", "NATS", "ActiveMQ"],
        "queue/celery",
        "{} is not here itself. The nearest is Celery: a task that is not acknowledged comes back.",
        "这里没有 {} 本身。最接近的是 Celery：没有确认的任务会重新投递。",
    ),
    known(
        &["Sidekiq", "Resque"],
        "queue/redis-list",
        "{} pops its jobs from a list in Redis, like these workers. Sidekiq Pro has a reliable queue instead.",
        "{} 从 Redis 列表中弹出任务，和这里的 worker 一样。Sidekiq Pro 则提供可靠队列。",
    ),
    known(
        &["Oban", "GoodJob", "Solid Queue", "River", "Que"],
        "queue/jobs-table",
        "{} keeps its jobs in a database table, like this queue.",
        "{} 把任务存在数据库表里，和这个队列一样。",
    ),
    known(
        &["Delayed::Job", "db-scheduler"],
        "queue/claimed-jobs",
        "{} writes into a job’s row who is working on it, like this queue.",
        "{} 在任务行里记下由谁处理，和这个队列一样。",
    ),
    known(
        &["Patroni", "MySQL replication", "PostgreSQL replication"],
        "agree/primary-backup",
        "{} is not here itself. This is a primary with a backup that takes over.",
        "这里没有 {} 本身。这里是一主一备，备库可以接管。",
    ),
    known(
        &["MongoDB", "Consul KV", "KRaft", "etcd cluster"],
        "agree/raft",
        "{} is not here itself. Its replicas agree as in Raft, or much like it.",
        "这里没有 {} 本身。它的副本用 Raft 或类似的方式达成一致。",
    ),
    known(
        &["Memcache", "Varnish", "Caffeine"],
        "cache/cache-aside",
        "The cache here is memcached, filled by the application.",
        "这里的缓存是 memcached，由应用负责填充。",
    ),
    known(
        &["local cache", "near cache", "JetCache", "本地缓存", "二级缓存", "多级缓存"],
        "cache/several-nodes",
        "A cache in each server’s own memory is not here. The nearest is a key with an old copy on another cache node.",
        "这里没有各服务器进程内的本地缓存。最接近的是另一个缓存节点上还留着旧副本。",
    ),
    known(
        &[
            "membership change",
            "joint consensus",
            "InstallSnapshot",
            "log compaction Raft",
            "成员变更",
            "日志压缩 Raft",
        ],
        "agree/raft",
        "No lesson is about this, but Raft in the Playground can add or remove one server at a time, and take snapshots.",
        "没有专门讲这个的课，但演练场里的 Raft 可以每次增减一个节点，也能生成快照。",
    ),
    known(
        &["cache penetration", "Bloom filter", "缓存穿透", "布隆过滤器"],
        "cache/stampede",
        "Cache penetration, where reads ask for keys that exist nowhere, is not here. The nearest is a hot key that expires.",
        "这里没有缓存穿透（查询根本不存在的键）。最接近的是缓存击穿：热点键过期。",
    ),
    known(
        &["PgBouncer", "HikariCP", "connection pool", "连接池"],
        "wallet/read-check-write",
        "Connection pools are not here: each transaction has a connection of its own. The nearest is two transactions on one database.",
        "这里没有连接池：每个事务都有自己的连接。最接近的是同一个数据库上的两个事务。",
    ),
    known(
        &["dirty read", "read uncommitted", "脏读", "读未提交"],
        "wallet/read-check-write",
        "Dirty reads are not here: our databases begin at read committed. The nearest is a read that is committed, but old.",
        "这里没有脏读：数据库的隔离级别从读已提交开始。最接近的是读到已提交、但已过时的值。",
    ),
    known(
        &[
            "Cassandra",
            "Riak",
            "CRDT",
            "vector clock",
            "leaderless",
            "multi-leader",
            "向量时钟",
            "无主复制",
            "多主复制",
        ],
        "agree/primary-backup",
        "Replicas that merge concurrent writes are not here. The nearest is two primaries whose ledgers differ after a failover.",
        "这里没有合并并发写入的副本。最接近的是主备切换后出现两个主库，账本不一致。",
    ),
    known(
        &["ShardingSphere", "Vitess", "sharding", "分库分表"],
        "commit/two-phase",
        "Splitting a database into shards is not here. The nearest is one transaction across two databases.",
        "这里没有分库分表。最接近的是跨两个数据库的事务。",
    ),
    known(
        &[
            "rate limit",
            "rate limiter",
            "token bucket",
            "circuit breaker",
            "限流",
            "令牌桶",
            "熔断",
        ],
        "cache/stampede",
        "Rate limits and circuit breakers are not here. The nearest is a database that gets too many reads at once.",
        "这里没有限流和熔断。最接近的是数据库同时收到太多读请求。",
    ),
    known(
        &["Byzantine", "PBFT", "拜占庭"],
        "agree/raft",
        "Byzantine faults are not here: nodes crash, pause and lose messages, but never lie.",
        "这里没有拜占庭故障：节点会崩溃、暂停、丢消息，但不会说谎。",
    ),
];
