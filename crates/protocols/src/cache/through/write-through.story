run cache/write-through
set payments 1
at 0s show balance 1
at 100ms submit payment 1

task Write behind, and crash the cache after its answer: the payment is lost.
zh 改成异步回写，让缓存在应答后崩溃：这笔付款丢了。
run cache/write-through
set payments 1
set write behind
at 0s show balance 1
at 100ms submit payment 1
when gateway-a acknowledges crash cache 1s
expect an_acknowledged_write_survives broken
