run lock/redis-failover
at 0s submit order 42
at 500ms submit order 42

task Without WAIT, crash the master before its replica has the lock: two workers hold it.
zh 不用 WAIT，在锁复制到副本之前让主节点崩溃：两个 worker 同时持锁。
run lock/redis-failover
set wait off
set work 20s
at 0s submit order 42
at 500ms submit order 42
at 1ms cut redis-1 -> redis-2 20s
when redis-1 grants crash redis-1 30s
expect at_most_one_holder broken
