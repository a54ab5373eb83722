run wallet/ledger-sum

task Let both payments sum before either inserts: the wallet is overdrawn.
zh 让两笔付款都先求和再插入：钱包透支。
run wallet/ledger-sum
expect no_wallet_is_overdrawn broken
