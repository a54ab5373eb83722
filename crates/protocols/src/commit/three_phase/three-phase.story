run commit/three-phase
at 0s submit transfer 7

task Cut one bank off before PRECOMMIT: one commits, and the other aborts.
zh 在 PRECOMMIT 之前隔离一家银行：一家提交，另一家回滚。
run commit/three-phase
at 0s submit transfer 7
at 11ms cut transfers <-> bank-south 20s
at 11ms cut bank-north <-> bank-south 20s
expect a_transfer_is_atomic broken
