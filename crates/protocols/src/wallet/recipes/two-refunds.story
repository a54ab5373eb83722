run wallet/two-refunds

task Let both refunds sum before either inserts: the payment is refunded twice.
zh 让两笔退款都先求和再插入：一笔付款退了两次。
run wallet/two-refunds
expect nothing_is_paid_twice broken
