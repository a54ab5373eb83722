run wallet/process-mutex

task Let each server take its own mutex: the wallet is overdrawn.
zh 让两台服务器各拿各的互斥锁：钱包透支。
run wallet/process-mutex
expect no_wallet_is_overdrawn broken
