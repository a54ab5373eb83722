# Exit 0: the lease expires by itself, errors are not swallowed, and the key is stable.
import uuid

import bank
import redis

RELEASE = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) else return 0 end"
client = redis.Redis()


class Lease:
    def __init__(self, name, seconds):
        self.name = name
        self.seconds = seconds
        self.owner = str(uuid.uuid4())

    def __enter__(self):
        if not client.set(self.name, self.owner, nx=True, ex=self.seconds):
            raise RuntimeError("lease is taken")
        return self

    def __exit__(self, *exc_info):
        client.eval(RELEASE, 1, self.name, self.owner)
        return False


def pay(order):
    with Lease(f"lease:{order}", 15):
        bank.charge(order, key=f"order-{order}")
