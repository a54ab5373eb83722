# Exit 0: sharded names keep the whole order number

import bank
import redis

r = redis.Redis()

SHARDS = 16


class Keys:
    def __init__(self, order):
        self.order = order
        self.shard = order % SHARDS

    @property
    def done(self):
        return f"pay:{self.shard:02d}:done:{self.order}"

    @property
    def idempotency(self):
        return f"{self.shard}-{self.order}"


def pay(order):
    keys = Keys(order)
    if r.get(keys.done) is None:
        bank.charge(order, key=keys.idempotency)
        r.set(keys.done, 1)
    return True
