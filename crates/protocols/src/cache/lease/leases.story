run cache/leases
set payments 1
set readers 2
at 0s submit payment 1
at 5ms show balance 1
at 100ms show balance 2

task Delete before the debit, and pause in between: even a lease lets the old balance in.
zh 先删缓存再扣款，并在两步之间暂停：有租约也挡不住旧余额。
run cache/leases
set payments 1
set readers 2
set order cache-first
at 0s show balance 2
at 100ms submit payment 1
at 200ms show balance 1
when memcached forgets pause app-a 300ms
expect the_cache_catches_up broken
