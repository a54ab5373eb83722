run agree/raft
at 400ms submit deposit 1

task Pause a leader that reads alone: an old balance.
zh 让独自应答读请求的领导者暂停：读到旧余额。
run agree/raft
set reads leader-alone
at 0s submit deposit 1
when replica-a appends pause replica-a 600ms
expect a_balance_read_is_current broken
