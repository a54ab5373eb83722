# Exit 0: the bookkeeping is atomic, counts an order once, and follows the keyed charge.
import bank
import redis

client = redis.Redis()

RECORD = """
if redis.call('setnx', KEYS[1], '1') == 1 then
    redis.call('incr', KEYS[2])
end
return 1
"""


def pay(order):
    marker = f"paid:{order}"
    if not client.exists(marker):
        bank.charge(order, key=f"order-{order}")
        client.eval(RECORD, 2, marker, "stats:paid")
    return True
