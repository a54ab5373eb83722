run queue/jobs-table
at 0s submit top-ups

task Credit outside the transaction, and crash before COMMIT: the top-up is credited twice.
zh 在事务之外入账，并在 COMMIT 之前崩溃：充值入账两次。
run queue/jobs-table
set effect outside-transaction
set slower 2
at 0s submit top-ups
when bank credits crash worker-b 1s
expect a_top_up_is_credited_once broken
