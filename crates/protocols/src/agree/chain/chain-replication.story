run agree/chain-replication
at 0s submit deposit 1

task If any replica answers reads, lose the tail’s acknowledgement: Alice sees an old balance.
zh 任何副本都能应答读请求，再丢掉链尾的确认：Alice 读到旧余额。
run agree/chain-replication
set reads any-node
at 0s submit deposit 1
when replica-c credits drop replica-c -> replica-b
expect a_balance_read_is_current broken
