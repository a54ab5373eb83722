run cache/stampede
set payments 1
set readers 8
at 0s submit payment 1
at 100ms show balance 1
at 11s show balance 2
at 11s show balance 3
at 11s show balance 4
at 11s show balance 5
at 11s show balance 6
at 11s show balance 7
at 11s show balance 8

task Let everybody read when the copy expires: the database gets 8 reads, not 2.
zh 缓存过期时谁都去读：数据库被查了 8 次，而不是 2 次。
run cache/stampede
set payments 1
set readers 8
set on-expiry everybody-reads
at 0s submit payment 1
at 100ms show balance 1
at 11s show balance 2
at 11s show balance 3
at 11s show balance 4
at 11s show balance 5
at 11s show balance 6
at 11s show balance 7
at 11s show balance 8
expect database reads 8 times
