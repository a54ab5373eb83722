run agree/primary-backup
at 0s submit deposit 1

task Without a witness, cut the replicas apart: both lead, and their ledgers differ.
zh 不用仲裁节点，切断两个副本：双方都当主节点，账本不一致。
run agree/primary-backup
set failover by-time-out
at 1s submit deposit 1
at 1s submit deposit 2
at 0s cut replica-a <-> replica-b
expect replicas_never_disagree broken
