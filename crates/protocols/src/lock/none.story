run lock/none
at 0s submit order 42

task Pay again while the first worker runs: Alice is charged twice.
zh 第一个 worker 还在处理时再付一次：Alice 被扣两次款。
run lock/none
at 0s submit order 42
at 500ms submit order 42
expect an_order_is_charged_once broken
