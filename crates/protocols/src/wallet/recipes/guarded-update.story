run wallet/guarded-update

task Let both payments race: the second UPDATE finds no row, and is declined.
zh 让两笔付款竞争：第二条 UPDATE 没有匹配到行，付款被拒绝。
run wallet/guarded-update
expect app-b declines
expect balance alice 20.00
