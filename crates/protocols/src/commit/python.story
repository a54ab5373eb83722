run commit/python
at 0s submit transfer 7

task Lose the reply to the credit: Alice is refunded, and Bob keeps the money.
zh 丢弃入账的响应：Alice 拿到了退款，Bob 也收到了钱。
run commit/python
at 0s submit transfer 7
when bank-south applies drop bank-south -> transfers
expect a_declined_payment_is_not_charged broken
