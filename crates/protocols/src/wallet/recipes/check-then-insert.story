run wallet/check-then-insert

task Let both copies look before either inserts: one request is paid twice.
zh 让同一请求的两份都先查完再插入：一个请求付了两次。
run wallet/check-then-insert
expect nothing_is_paid_twice broken
