run lock/optimistic
at 0s submit order 42
at 0s submit order 42

task Without the version check, pause the database so that both read first: Alice pays twice.
zh 去掉版本检查，暂停数据库，让两个 worker 都先读后写：Alice 付了两次钱。
run lock/optimistic
set check off
at 0s submit order 42
at 0s submit order 42
when gateway asks #2 pause database 1s
expect an_order_is_charged_once broken
