run lock/zookeeper-sequential
at 0s submit order 42
at 500ms submit order 42

task Without a GUID in its name, lose the reply for a new znode: an orphan blocks the queue.
zh 节点名不带 GUID，再丢掉创建节点的响应：孤儿节点堵住了队列。
run lock/zookeeper-sequential
set guid off
at 0s submit order 42
at 500ms submit order 42
when zookeeper grants cut zookeeper -> worker-a 22s
expect every_order_is_settled broken
