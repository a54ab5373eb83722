run commit/saga
set order credit-first
set funds 50
at 0s submit transfer 7

task Let Bob spend the credit before it is compensated: he is overdrawn.
zh 让 Bob 在补偿之前花掉这笔入账：他透支了。
run commit/saga
set order credit-first
set funds 50
set bob spends
at 0s submit transfer 7
expect no_account_is_overdrawn broken
