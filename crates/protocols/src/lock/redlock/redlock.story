run lock/redlock
at 0s submit order 42
at 1ms submit order 42

task Pause the holder of a majority for 40 s: Alice pays twice.
zh 让拿到多数派的持锁者暂停 40 秒：Alice 付了两次钱。
run lock/redlock
at 0s submit order 42
at 1ms submit order 42
when worker-a acquires pause worker-a 40s
expect an_order_is_charged_once broken
