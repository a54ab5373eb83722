run wallet/opposite-transfers

task Let each transfer lock its payer first: they deadlock, and one is aborted.
zh 让两笔转账各自先锁付款方：形成死锁，其中一笔被中止。
run wallet/opposite-transfers
expect app-a fails
