run lock/python
at 0s submit order 42

task Pause the worker after its check, for 40 s: Alice pays twice.
zh worker 查完订单后暂停 40 秒：Alice 付了两次钱。
run lock/python
at 0s submit order 42
at 1s pause worker-a 40s
expect an_order_is_charged_once broken
