run agree/propose-accept
at 0s submit deposit 1

task Deposit at two replicas at once: they disagree.
zh 同时向两个副本存款：它们的账本不一致。
run agree/propose-accept
at 0s submit deposit 1
at 0s submit deposit 2
expect replicas_never_disagree broken
