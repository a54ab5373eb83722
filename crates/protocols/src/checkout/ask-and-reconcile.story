run checkout/ask-and-reconcile
at 0s submit order 42

task If the shop never asks, cut off its notifications: Alice pays and gets nothing.
zh 商户从不主动查单，再切断回调：Alice 付了款却什么也没收到。
run checkout/ask-and-reconcile
set customer closes-tab
set recovery none
at 0s submit order 42
when phone pays cut provider -> shop-a
when phone pays cut provider -> shop-b
expect a_paid_order_is_shipped_or_refunded broken
