run commit/outbox
at 0s submit transfer 7

task If the relay reads by position, let an earlier row commit late: it is never sent.
zh 中继按位置读取，让靠前的一行晚提交：它永远发不出去。
run commit/outbox
set transfers 2
set relay by-position
at 0s submit transfer 7
at 100ms submit transfer 8
when bank-north inserts pause transfers 1s
expect a_transfer_is_atomic broken
