run commit/tcc
at 0s submit transfer 7

task If an empty Cancel is forgotten, delay a Try beyond it: the money stays frozen.
zh 不记录空回滚，让 Try 晚于 Cancel 到达：钱一直被冻结。
run commit/tcc
set empty-rollback ignored
at 0s submit transfer 7
at 6ms delay transfers -> bank-north 5s
expect every_transfer_is_settled broken
