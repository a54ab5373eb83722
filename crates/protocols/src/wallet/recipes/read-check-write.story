run wallet/read-check-write

task Let both payments read before either writes: one debit is overwritten.
zh 让两笔付款都先读完再写：一次扣款被覆盖。
run wallet/read-check-write
expect no_update_is_lost broken
