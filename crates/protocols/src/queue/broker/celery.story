run queue/celery
at 0s submit top-ups

task Acknowledge early, and crash the worker: its top-up is lost.
zh 提前确认，再让 worker 崩溃：这笔充值丢了。
run queue/celery
set acknowledge early
at 0s submit top-ups
at 500ms crash worker-a 1s
expect no_top_up_is_lost broken
