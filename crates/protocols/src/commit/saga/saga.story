run commit/saga
at 0s submit transfer 7

task Let Bob spend the credit before it is compensated: he is overdrawn.
zh 让 Bob 在补偿之前花掉这笔入账：他透支了。
run commit/saga
set order credit-first
set funds 50
set bob spends
at 0s submit transfer 7
expect no_account_is_overdrawn broken

task Close both accounts, and swallow a refund’s error: Alice’s money vanishes.
zh 注销两个账户，并吞掉退款的错误：Alice 的钱不见了。
run commit/saga
set closed both
set failed-undo swallow
at 0s submit transfer 7
expect money_is_conserved broken
