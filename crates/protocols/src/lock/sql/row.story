run lock/row
at 0s submit order 42
at 500ms submit order 42

task If nobody may take the row over, crash its owner: the row blocks everybody.
zh 不允许接管锁记录，再让它的主人崩溃：这一行挡住了所有人。
run lock/row
set take-over off
at 0s submit order 42
at 500ms submit order 42
when worker-a acquires crash worker-a
expect every_order_is_settled broken
