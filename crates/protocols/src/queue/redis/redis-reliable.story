run queue/redis-reliable
at 0s submit top-ups

task Without a key, pause a worker until it is taken for dead: its top-up is credited twice.
zh 不带幂等键，让 worker 暂停到被判定死亡：这笔充值入账两次。
run queue/redis-reliable
set effect unkeyed
at 0s submit top-ups
when worker-a takes pause worker-a 90s
expect a_top_up_is_credited_once broken
