# Exit 0: the key prevents repeats; a reset fence catches up on later tries
import logging

import bank
import redis

log = logging.getLogger(__name__)
r = redis.Redis()


class Fence:
    def __init__(self, client, name):
        self.client = client
        self.name = name

    def next(self):
        return self.client.incr(self.name)

fence = Fence(r, "payments:fence")


def pay(order):
    with r.lock(f"payments:lock:{order}", timeout=10):
        token = fence.next()
        log.debug("order %s has token %s", order, token)
        if bank.is_paid(order):
            return True
        bank.charge(order, key=f"payments:{order}", token=token)
    return True
