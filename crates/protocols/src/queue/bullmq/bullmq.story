run queue/bullmq
at 0s submit top-ups

task Without a key, pause a worker until its job stalls: the top-up is credited twice.
zh 不带幂等键，让 worker 暂停到任务被判定停滞：充值入账两次。
run queue/bullmq
set effect unkeyed
at 0s submit top-ups
when worker-a takes pause worker-a 120s
expect a_top_up_is_credited_once broken
