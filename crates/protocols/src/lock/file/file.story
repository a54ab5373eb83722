run lock/file
at 0s submit order 42
at 500ms submit order 42

task If nobody may take a stale file over, crash its owner: the file blocks everybody.
zh 不允许接管过期的锁文件，再让它的主人崩溃：文件挡住了所有人。
run lock/file
set steal off
at 0s submit order 42
at 500ms submit order 42
when worker-a acquires crash worker-a
expect every_order_is_settled broken
