//! The protocols of [the arena Queue](faultline_arenas::queue).

mod broker;
mod bullmq;
mod cards;
mod claims;
mod jobs;
mod kafka;
mod keepalive;
mod polling;
mod redis;

use faultline_arenas::queue::ARENA;

use crate::protocols;

protocols! {
    redis = ("redis-list", "Redis list", "Redis 列表"),
        ("redis-reliable", "Reliable queue in Redis", "Redis 可靠队列");
    jobs = ("jobs-table", "Jobs in a table", "数据库任务表");
    claims = ("claimed-jobs", "Jobs claimed for a time", "限时认领的任务表");
    broker = ("celery", "Acknowledgements, as in Celery", "Celery 式确认机制"),
        ("sharing", "Sharing the load", "分摊负载");
    bullmq = ("bullmq", "Locked jobs, as in BullMQ", "BullMQ 式任务锁");
    kafka = ("kafka", "Kafka consumer group", "Kafka 消费组");
}
