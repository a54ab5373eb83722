run cache/cache-aside
set payments 1
set readers 2
at 0s show balance 1
at 100ms show balance 2
at 200ms submit payment 1

task Pause a reader until a payment has passed: it caches the old balance.
zh 让读请求暂停到付款结束：它把旧余额写进了缓存。
run cache/cache-aside
set payments 1
set readers 2
at 0s show balance 1
at 100ms show balance 2
at 200ms submit payment 1
when database reads pause app-b 1s
expect the_cache_catches_up broken
