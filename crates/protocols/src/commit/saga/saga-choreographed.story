run commit/saga-choreographed
at 0s submit transfer 7

task Without an outbox, crash a bank before it tells the next: the transfer stays half done.
zh 不用消息表，让银行在通知下一家之前崩溃：转账只完成了一半。
run commit/saga-choreographed
set order credit-first
set funds 50
set outbox off
at 0s submit transfer 7
when bank-south applies crash bank-south 1s
expect a_transfer_is_atomic broken
