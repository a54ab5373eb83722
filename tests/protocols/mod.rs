//! The protocols: golden runs, and the rules of single ones.

mod advice;
mod as_in_reality;
mod assumptions;
mod deadlock_locks;
mod etcd_locks;
mod failed_undo;
mod failover;
mod golden;
mod kafka;
mod late_replies;
mod maekawa;
mod message;
mod own_transfer;
mod raft_given_logs;
mod raft_membership;
mod redis_locks;
mod refused_connections;
mod twice;
mod two_phase;
mod xa;
mod zab;
mod zookeeper_locks;
