run queue/sharing
set top-ups 6
set slower 10
at 0s submit top-ups

task Deal the tasks out in turn: the slow worker gets half, and the fast one idles.
zh 轮流分配任务：慢的 worker 分到一半，快的却闲着。
run queue/sharing
set top-ups 6
set slower 10
set share round-robin
at 0s submit top-ups
expect worker-a takes 3 times
