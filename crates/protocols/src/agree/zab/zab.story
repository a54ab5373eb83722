run agree/zab
at 0s submit deposit 1

task If reads only sync, pause the leader: Alice sees an old balance.
zh 读之前只做 sync，再让领导者暂停：Alice 读到旧余额。
run agree/zab
set reads sync
at 0s submit deposit 1
when replica-a appends pause replica-a 600ms
expect a_balance_read_is_current broken
