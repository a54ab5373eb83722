run agree/multi-paxos
at 0s submit deposit 1

task If a new leader skips holes, leave one and crash the old: the ledgers differ.
zh 新领导者跳过日志空洞；制造一个空洞再让旧领导者崩溃：账本不一致。
run agree/multi-paxos
set holes skipped
seed least
at 0s submit deposit 1
at 0s submit deposit 2
when replica-a credits drop replica-a -> replica-b
when gateway-b acknowledges crash replica-a
expect replicas_never_disagree broken
