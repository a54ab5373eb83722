run commit/verify-update
at 0s submit transfer 7

task With money for one transfer, let it pass the check twice: Alice is debited twice.
zh 余额只够一笔，却让转账两次通过检查：Alice 被扣款两次。
run commit/verify-update
set funds 100
at 0s submit transfer 7
at 0s submit transfer 7
expect no_account_is_overdrawn broken
