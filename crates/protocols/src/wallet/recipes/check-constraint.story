run wallet/check-constraint

task Let both payments pass their check: the constraint refuses the second debit.
zh 让两笔付款都通过检查：约束拒绝了第二次扣款。
run wallet/check-constraint
expect app-a fails
expect balance alice 30.00
