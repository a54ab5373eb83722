//! The protocols of [the arena Wallet](faultline_arenas::wallet).

mod files;
mod recipes;
mod refunds;

use faultline_arenas::wallet::ARENA;

use crate::protocols;
pub(super) use files::FILES;

protocols! {
    recipes = ("check-then-debit", "Check, then debit", "先查余额，再扣款"),
        ("read-check-write", "Read, check, write back", "读出、检查、写回"),
        ("guarded-update", "The check in the UPDATE", "把检查写进 UPDATE"),
        ("for-update", "SELECT … FOR UPDATE", "用 FOR UPDATE 加锁读"),
        ("version-column", "A version column", "版本号乐观锁"),
        ("check-constraint", "A CHECK constraint", "CHECK 约束"),
        ("process-mutex", "A mutex in the process", "进程内互斥锁"),
        ("ledger-sum", "The balance as a sum", "用流水求和得出余额"),
        ("lock-then-sum", "Lock the wallet, then sum", "先锁钱包，再求和"),
        ("one-statement", "Check and insert in one statement", "一条语句完成检查和插入"),
        ("check-then-insert", "Look for the request, then insert", "先查请求，再插入"),
        ("unique-request", "A unique key for each request", "用唯一键防重"),
        ("two-refunds", "Two refunds of one payment", "同一笔付款退款两次"),
        ("opposite-transfers", "Two customers pay each other", "两位用户互相转账"),
        ("unlock-before-commit", "Unlock, then commit", "先解锁，后提交"),
        ("unlock-after-commit", "Commit, then unlock", "先提交，后解锁"),
        ("sql", "Your own SQL", "你自己的 SQL");
}
