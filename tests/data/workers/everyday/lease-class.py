# Exit 0: the lease expires, does not swallow errors, and the key is stable
import uuid

import bank
import redis

r = redis.Redis()

RELEASE = """
if redis.call("get", KEYS[1]) == ARGV[1] then
    return redis.call("del", KEYS[1])
end
return 0
"""


class Lease:
    def __init__(self, name, ms=8000):
        self.name = name
        self.ms = ms
        self.owner = uuid.uuid4().hex

    def __enter__(self):
        if not r.set(self.name, self.owner, nx=True, px=self.ms):
            raise RuntimeError(f"{self.name} is held")
        return self

    def __exit__(self, exc_type, exc, tb):
        r.eval(RELEASE, 1, self.name, self.owner)
        return False


def pay(order):
    with Lease(f"lease:{order}"):
        if not bank.is_paid(order):
            bank.charge(order, key=f"lease-pay-{order}")
