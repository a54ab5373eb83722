run wallet/for-update

task Pause the payment that has locked the row: the other waits, and is then declined.
zh 让锁住这一行的付款暂停：另一笔只能等，随后被拒绝。
run wallet/for-update
when app-a reads pause app-a 5s
expect app-b declines
expect balance alice 20.00
