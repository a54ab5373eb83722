//! What a query is about, as opposed to what went wrong: a time-out of a lock is not one of a payment.

use super::index::IndexedLesson;
use super::known;
use super::query::Query;

/// Pairs of a subject's comma-separated names and its lessons: a chapter, or the start of a protocol's id.
const ALL: &[(&str, &[&str])] = &[
    ("lock, unlock, mutex, lease, watchdog, 锁, 看门狗", &["locks", "unlock-before-commit"]),
    (
        "SQL, select, row, isolation level, optimistic, pessimistic, deadlock, 隔离级别, 乐观, 悲观, 行锁, 死锁, 库存, 秒杀",
        &["balance"],
    ),
    ("cache, invalidate, evict, 缓存", &["caches"]),
    (
        "job, task, queue, consumer, consume, 任务, 队列, 消费",
        &["queues", "scheduled", "message", "outbox"],
    ),
    ("webhook, callback, 回调, 异步通知, 支付宝", &["webhooks", "ask-and-reconcile"]),
    (
        "distributed transaction, global transaction, coordinator, participant, 分布式事务, 全局事务, 分支事务, 协调者",
        &["transactions"],
    ),
    (
        "cluster, leader, replica, follower, quorum, election, 集群, 节点, 选举, 主从, 副本",
        &["consensus", "redis-failover"],
    ),
    ("Redisson, RLock, watchdog, 看门狗", &["redisson"]),
    ("Redlock", &["redlock"]),
    ("ZooKeeper, Curator", &["zookeeper"]),
    ("scheduled, scheduler, cron, ShedLock, Quartz, XXL-JOB, 定时, 调度", &["scheduled"]),
    ("Kafka", &["kafka"]),
    ("outbox, 本地消息表", &["outbox"]),
    ("saga, compensate, 补偿", &["saga"]),
    ("TCC", &["tcc"]),
    ("Seata, AT 模式, undo_log", &["seata-at", "tcc"]),
    ("2PC, XA, two-phase, 两阶段, 二阶段", &["two-phase", "xa"]),
    ("Raft", &["raft"]),
    ("Paxos", &["paxos", "multi-paxos"]),
];

/// The subjects that a query names.
pub(super) struct Subjects(Vec<&'static [&'static str]>);

impl Subjects {
    pub(super) fn of(query: &Query) -> Subjects {
        let named = ALL.iter().filter(|(names, _)| names.split(", ").any(|it| query.mentions(it)));
        Subjects(named.map(|(_, lessons)| *lessons).collect())
    }

    /// Counts the subjects that `lesson` is about.
    pub(super) fn count(&self, lesson: &IndexedLesson) -> usize {
        let is_about = |id: &&str| lesson.chapter == *id || lesson.protocol.starts_with(id);
        self.0.iter().filter(|ids| ids.iter().any(is_about)).count()
    }
}

/// Lists the names of all subjects and products.
pub(super) fn names() -> impl Iterator<Item = &'static str> {
    let products = known::ALL.iter().flat_map(|known| known.names).copied();
    ALL.iter().flat_map(|(names, _)| names.split(", ")).chain(products)
}

/// Tells whether these words are only the name of a subject or product.
pub(super) fn is_name(words: &Query) -> bool {
    names().any(|name| words.is_among(&[name]))
}

#[test]
fn each_id_of_a_subject_has_a_lesson() {
    for id in ALL.iter().flat_map(|(_, ids)| ids.chunks(1)) {
        let subject = Subjects(vec![id]);
        assert!(super::index::INDEX.iter().any(|lesson| subject.count(lesson) == 1), "{id:?}");
    }
}
