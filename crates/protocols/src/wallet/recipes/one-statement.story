run wallet/one-statement

task Run both statements before either commits: the wallet is overdrawn.
zh 两条语句都在对方提交之前执行：钱包透支。
run wallet/one-statement
expect no_wallet_is_overdrawn broken
