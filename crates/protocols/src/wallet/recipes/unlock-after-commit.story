run wallet/unlock-after-commit

task Pause the holder until its lease ends: the wallet is overdrawn.
zh 让持锁者暂停到租约过期：钱包透支。
run wallet/unlock-after-commit
when app-a reads pause app-a 40s
expect no_wallet_is_overdrawn broken
