run commit/percolator
at 0s submit transfer 7

task If nobody asks the primary, crash the client after it commits: half is rolled back.
zh 清理锁时不查主锁，让客户端在提交主锁后崩溃：另一半被回滚。
run commit/percolator
set cleanup roll-back
at 0s submit transfer 7
when bank-north commits crash transfers 1s
expect a_transfer_is_atomic broken
