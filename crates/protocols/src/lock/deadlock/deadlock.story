run lock/deadlock
at 0s submit order 42

task Without wait-die, let each worker take one lock: both wait for ever.
zh 不用 wait-die，让两个 worker 各拿一把锁：双方永远等下去。
run lock/deadlock
set policy none
at 0s submit order 42
expect every_order_is_settled broken
