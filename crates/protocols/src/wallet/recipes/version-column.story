run wallet/version-column

task Let both read version 1: the second UPDATE finds no row, and is declined.
zh 让双方都读到版本 1：第二条 UPDATE 没有匹配到行，付款被拒绝。
run wallet/version-column
expect app-a declines
expect balance alice 30.00
