run wallet/check-then-debit

task Let both payments check before either debits: the wallet is overdrawn.
zh 让两笔付款都先查完余额再扣款：钱包透支。
run wallet/check-then-debit
expect no_wallet_is_overdrawn broken
