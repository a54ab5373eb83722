run agree/write-ahead-log
at 0s submit deposit 1

task If a checkpoint does not flush its pages, crash after it: the deposit is lost.
zh 检查点不刷数据页，随后崩溃：存款丢了。
run agree/write-ahead-log
set pages cached
at 0s submit deposit 1
when replica-a checkpoints crash replica-a 1s
expect an_acknowledged_deposit_survives broken
