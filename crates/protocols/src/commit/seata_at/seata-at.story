run commit/seata-at
at 0s submit transfer 7

task If others ignore the global lock, lose a reply: Bob spends money that is rolled back.
zh 其他写入不拿全局锁，再丢一条响应：Bob 花掉了随后被回滚的钱。
run commit/seata-at
set other-writes plain
at 0s submit transfer 7
when bank-north applies drop bank-north -> transfers
expect money_is_conserved broken

task Let Bob spend only a part, and lose a reply: the rollback fails, and keeps its locks.
zh 让 Bob 只花掉一部分，再丢一条响应：回滚失败，全局锁不释放。
run commit/seata-at
set other-writes plain
set bob-spends 40
at 0s submit transfer 7
when bank-north applies drop bank-north -> transfers
expect every_transfer_is_settled broken
