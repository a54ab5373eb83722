//! The events that the arena's nodes report, with their wording.

use faultline_kernel::text::Text;

use crate::event::{Verb, verbs};

verbs! {
    SUBMITS "submits" "begins" "开始" ["payment"]
        "{who} begins payment {payment}" "{who}开始处理付款 #{payment}";
    READS "reads" "reads" "读到结果" ["line"]
        "{who} has the result of line {line}" "{who}得到第 {line} 行的查询结果";
    SNAPSHOTS "snapshots" "has a snapshot" "已取快照" ["line"]
        "{who} has its snapshot, but line {line} has yet to try its lock" "{who}已取得快照，但第 {line} 行还没有尝试加锁";
    WRITES "writes" "writes" "已写入" ["line", "rows"]
        "{who} learns that line {line} has changed {rows} rows" "{who}得知第 {line} 行的语句改动了 {rows} 行数据"
        if "rows" is 1 "{who} learns that line {line} has changed one row";
    LOCKS "locks" "has the lock" "拿到锁" []
        "{who} has the lock in Redis" "{who}拿到了 Redis 里的锁";
    UNLOCKS "unlocks" "unlocks" "已解锁" []
        "{who} has released the lock in Redis" "{who}释放了 Redis 里的锁";
    PAYS "pays" "paid" "付款成功" ["payment"]
        "{who} tells the customer that payment {payment} is done" "{who}通知用户付款 #{payment} 成功";
    DECLINES "declines" "declines" "拒绝" ["payment"]
        "{who} declines payment {payment}" "{who}拒绝了付款 #{payment}";
    FAILS "fails" "fails" "失败" ["payment"]
        "{who} ends payment {payment} with an error" "{who}处理付款 #{payment} 时出错，就此结束";
    RETRIES "retries" "begins again" "重新执行" ["payment"]
        "{who} does not know what became of payment {payment}, and begins again" "{who}不知道付款 #{payment} 的结果，从头再执行一次";
    GIVES_UP "gives-up" "gives up" "不再重试" ["payment"]
        "{who} gives up on payment {payment}: a person has to look at it" "{who}放弃付款 #{payment}，需要人工处理";
    WAITS "waits" "must wait" "需要等锁" ["node"]
        "{who} makes {node} wait for a lock" "{who}让 {node} 等待锁";
    COMMITS "commits" "commits" "提交" ["node"]
        "{who} commits the transaction of {node}" "{who}提交了 {node} 的事务";
    CONFLICTS "conflicts" "conflict" "序列化失败" ["node"]
        "{who} ends the transaction of {node}, which conflicts with another" "{who}发现 {node} 的事务与别的事务冲突，将它终止";
    DEADLOCKS "deadlocks" "deadlock" "死锁" ["node"]
        "{who} finds a deadlock, and ends the transaction of {node}" "{who}发现死锁，终止了 {node} 的事务";
    CLOSES "closes" "closes" "关闭会话" ["node"]
        "{who} closes the session of {node}, and rolls it back" "{who}关闭 {node} 的会话，并回滚它的事务";
    EXPIRES "expires" "lock expires" "锁过期" ["node"]
        "{who} deletes the expired lock of {node}" "{who}删除了 {node} 已过期的锁";
}
