run commit/xa
at 0s submit transfer 7

task Without a recovery job, crash the coordinator for 1 s: the accounts stay locked.
zh 没有恢复任务时，让协调者崩溃 1 秒：账户一直锁着。
run commit/xa
set recovery none
at 0s submit transfer 7
when bank-south promises crash transfers 1s
expect every_transfer_is_settled broken

task If the job ends all it finds, pause bank-south: the transfer is split.
zh 恢复任务找到就结束，再让 bank-south 暂停：转账只做了一半。
run commit/xa
set recovery ends-all
at 0s submit transfer 7
at 1ms pause bank-south 6s
expect a_transfer_is_atomic broken
