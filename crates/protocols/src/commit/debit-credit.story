run commit/debit-credit
at 0s submit transfer 7

task Crash the service after the debit: Bob never gets the money.
zh 扣款之后让服务崩溃：Bob 永远收不到钱。
run commit/debit-credit
at 0s submit transfer 7
when bank-north applies crash transfers
expect a_transfer_is_atomic broken
