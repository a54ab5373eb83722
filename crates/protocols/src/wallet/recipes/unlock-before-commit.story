run wallet/unlock-before-commit

task Pause between the unlock and COMMIT: the wallet is overdrawn.
zh 在解锁和 COMMIT 之间暂停：钱包透支。
run wallet/unlock-before-commit
when app-a unlocks pause app-a 1s
expect no_wallet_is_overdrawn broken
