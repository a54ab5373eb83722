run lock/pessimistic
at 0s submit order 42
at 500ms submit order 42

task Without an idle time-out, crash the holder: its transaction keeps the row locked.
zh 不设空闲超时，让持锁者崩溃：它的事务一直锁着这一行。
run lock/pessimistic
set idle kept
at 0s submit order 42
at 500ms submit order 42
when worker-a acquires crash worker-a
expect every_order_is_settled broken
