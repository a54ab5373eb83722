run cache/several-nodes
set accounts 4
set payments 1
set readers 8
at 0s submit payment 1
at 100ms show balance 1
at 100ms show balance 2
at 100ms show balance 3
at 100ms show balance 4
at 1s join the cache
at 2s show balance 5
at 2s show balance 6
at 2s show balance 7
at 2s show balance 8

task Place keys by remainder: when a node joins, all four miss.
zh 按取模放置键：加入一个节点后，四个键全都不命中。
run cache/several-nodes
set accounts 4
set payments 1
set readers 8
set place modulo
at 0s submit payment 1
at 100ms show balance 1
at 100ms show balance 2
at 100ms show balance 3
at 100ms show balance 4
at 1s join the cache
at 2s show balance 5
at 2s show balance 6
at 2s show balance 7
at 2s show balance 8
expect database reads 8 times
