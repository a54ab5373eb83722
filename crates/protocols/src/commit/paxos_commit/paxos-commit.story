run commit/paxos-commit
at 0s submit transfer 7

task Crash two of the three coordinators: without a majority, the banks stay in doubt.
zh 让三个协调者中的两个崩溃：没有多数派，银行一直未决。
run commit/paxos-commit
at 0s submit transfer 7
when bank-south promises crash transfers
when bank-south promises crash transfers-b
expect every_transfer_is_settled broken
