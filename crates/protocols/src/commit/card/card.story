run commit/card
at 0s submit transfer 7

task With a new key for each attempt, lose the bank’s reply: Alice pays twice.
zh 每次重试都换幂等键，再丢掉银行的响应：Alice 付了两次钱。
run commit/card
set key per-attempt
at 0s submit transfer 7
when bank-north applies drop bank-north -> transfers
expect a_transfer_happens_once broken
