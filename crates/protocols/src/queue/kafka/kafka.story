run queue/kafka
at 0s submit top-ups

task Without a key, crash the worker before its commit: the batch is credited again.
zh 不带幂等键，让 worker 在提交位点前崩溃：这一批又入账一遍。
run queue/kafka
set effect unkeyed
at 0s submit top-ups
when bank credits #2 crash worker-a
expect a_top_up_is_credited_once broken

task Commit before the work, and crash the worker: top-ups are lost.
zh 先提交再处理，再让 worker 崩溃：充值丢了。
run queue/kafka
set commit before-work
at 0s submit top-ups
when bank credits crash worker-a
expect no_top_up_is_lost broken
