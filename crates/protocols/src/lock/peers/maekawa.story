run lock/maekawa
set workers 3
at 0s submit order 42
at 0s submit order 42

task Without INQUIRE, pause one worker until all three want the lock: they deadlock.
zh 不用 INQUIRE，让一个 worker 暂停到三个都想要锁：形成死锁。
run lock/maekawa
set workers 3
set inquire off
set ask-again 1s
at 0s submit order 42
at 1ms pause worker-b 3s
expect every_order_is_settled broken
