run lock/redis
at 0s submit order 42

task Without fencing, pause the lock’s holder for 40 s: Alice pays twice.
zh 关掉栅栏令牌，让持锁者暂停 40 秒：Alice 付了两次钱。
run lock/redis
set fencing off
at 0s submit order 42
when worker-a acquires pause worker-a 40s
expect an_order_is_charged_once broken

task Without fencing, delay one charge: Alice pays twice.
zh 关掉栅栏令牌，只延迟一条扣款请求：Alice 付了两次钱。
run lock/redis
set fencing off
set bank-timeout 60s
at 0s submit order 42
at 2032ms delay worker-a -> bank 40s
expect an_order_is_charged_once broken
