run lock/zookeeper-ephemeral
at 0s submit order 42
at 500ms submit order 42

task Without fencing, pause the holder until its session ends: Alice pays twice.
zh 关掉栅栏令牌，让持锁者暂停到会话过期：Alice 付了两次钱。
run lock/zookeeper-ephemeral
set fencing off
at 0s submit order 42
at 500ms submit order 42
when worker-a acquires pause worker-a 40s
expect an_order_is_charged_once broken
