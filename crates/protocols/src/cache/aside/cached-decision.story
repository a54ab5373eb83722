run cache/cached-decision
at 0s show balance 1
at 100ms submit payment 1

task Let two payments trust the cached balance: Alice is overdrawn.
zh 让两笔付款都相信缓存里的余额：Alice 透支。
run cache/cached-decision
set decide-on cache
at 0s show balance 1
at 100ms submit payment 1
at 100ms submit payment 2
expect no_account_is_overdrawn broken
