run lock/ricart-agrawala
set workers 3
at 0s submit order 42
at 0s submit order 42

task Crash a worker that wants nothing: without its reply, nobody gets the lock.
zh 让一个不要锁的 worker 崩溃：缺了它的响应，谁也拿不到锁。
run lock/ricart-agrawala
set workers 3
at 0s submit order 42
at 0s submit order 42
at 1ms crash worker-c
expect every_order_is_settled broken
