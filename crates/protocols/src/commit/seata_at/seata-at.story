run commit/seata-at
at 0s submit transfer 7

task If others ignore the global lock, lose a reply: Bob spends money that is rolled back.
zh 其他写入不拿全局锁，再丢一条响应：Bob 花掉了随后被回滚的钱。
run commit/seata-at
set other-writes plain
at 0s submit transfer 7
when bank-north applies drop bank-north -> transfers
expect money_is_conserved broken
