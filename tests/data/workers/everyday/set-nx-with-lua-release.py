# Exit 0: the random value only owns the lock; the bank's key depends on the order.
import uuid

import bank
import redis

UNLOCK = """
if redis.call("get", KEYS[1]) == ARGV[1] then
    return redis.call("del", KEYS[1])
end
return 0
"""
client = redis.Redis()


def pay(order):
    name = f"lock:{order}"
    owner = uuid.uuid4().hex
    if not client.set(name, owner, nx=True, px=15000):
        return False
    try:
        bank.charge(order, key=f"charge-{order}")
    finally:
        client.eval(UNLOCK, 1, name, owner)
    return True
