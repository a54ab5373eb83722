run wallet/sql

task Let both calls check before either debits: the balance goes below zero.
zh 让两次调用都先查完余额再扣款：余额变成负数。
run wallet/sql
expect no_never_query_finds_a_row broken
