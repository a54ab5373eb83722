run commit/two-phase
at 0s submit transfer 7

task Crash the coordinator after both banks have voted: they stay in doubt.
zh 两家银行都投票后让协调者崩溃：它们一直未决。
run commit/two-phase
at 0s submit transfer 7
when bank-south promises crash transfers
expect every_transfer_is_settled broken
