run wallet/lock-then-sum

task At repeatable read, the waiter sums an old snapshot: the wallet is overdrawn.
zh 在可重复读下，等锁的一方对旧快照求和：钱包透支。
run wallet/lock-then-sum
set isolation repeatable-read
expect no_wallet_is_overdrawn broken
