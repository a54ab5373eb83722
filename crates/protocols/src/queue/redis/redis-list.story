run queue/redis-list
at 0s submit top-ups

task Crash a worker that has popped a task: the top-up is lost.
zh 让刚取走任务的 worker 崩溃：这笔充值丢了。
run queue/redis-list
at 0s submit top-ups
when worker-a takes crash worker-a 1s
expect no_top_up_is_lost broken
