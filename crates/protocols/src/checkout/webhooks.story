run checkout/webhooks
set paid-order left-alone
at 0s submit order 42

task If the shop does not check for repeats, lose its 200: it ships twice.
zh 商户不检查重复回调，再丢掉它返回的 200：重复发货。
run checkout/webhooks
set duplicates unchecked
set paid-order shipped-again
set payment at-once
at 0s submit order 42
when shop-b answers drop shop-b -> provider
expect an_order_is_shipped_once broken

task If the shop does not check for repeats, only delay its 200: it ships twice.
zh 商户不检查重复回调，只是延迟它返回的 200：重复发货。
run checkout/webhooks
set duplicates unchecked
set paid-order shipped-again
set payment at-once
at 0s submit order 42
when shop-b answers delay shop-b -> provider 40s
expect an_order_is_shipped_once broken
