run lock/lamport
set workers 3
at 0s submit order 42
at 0s submit order 42

task Crash the holder: its request heads every queue for ever.
zh 让持锁者崩溃：它的请求永远排在每个队列的最前面。
run lock/lamport
set workers 3
at 0s submit order 42
at 0s submit order 42
when worker-a acquires crash worker-a
expect every_order_is_settled broken
