//! The protocols of [the arena Lock](faultline_arenas::lock).

mod deadlock;
mod etcd;
mod file;
mod none;
pub mod peers;
mod python;
mod record;
mod redis;
mod redis_failover;
mod redis_server;
mod redisson;
mod redlock;
mod scheduled;
mod sql;
mod timers;
mod zookeeper;

use faultline_arenas::lock::ARENA;

use crate::protocols;

protocols! {
    none = ("none", "No lock", "不加锁");
    redis = ("redis", "Redis lock", "Redis 锁");
    python = ("python", "Your own worker", "你自己的 worker");
    redisson = ("redisson", "Redisson lock", "Redisson 锁");
    redis_failover = ("redis-failover", "Redis lock with a replica", "带从节点的 Redis 锁");
    redlock = ("redlock", "Redlock", "Redlock 多数锁");
    file = ("file", "Lock file", "锁文件");
    sql = ("row", "Database row", "数据库行"),
        ("pessimistic", "Pessimistic row lock", "悲观行锁"),
        ("optimistic", "Optimistic version", "乐观版本号");
    zookeeper = ("zookeeper-ephemeral", "ZooKeeper node", "ZooKeeper 临时节点"),
        ("zookeeper-sequential", "ZooKeeper queue", "ZooKeeper 排队锁");
    deadlock = ("deadlock", "Deadlock policies", "死锁策略");
    peers = ("ricart-agrawala", "Ricart–Agrawala", "Ricart–Agrawala 算法"),
        ("lamport", "Lamport’s queue", "Lamport 队列"),
        ("maekawa", "Maekawa’s quorums", "Maekawa 法定人数");
    etcd = ("etcd", "etcd lease", "etcd 租约锁");
    scheduled = ("scheduled", "Scheduled job (ShedLock)", "定时任务（ShedLock）");
}
