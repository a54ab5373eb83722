# Exit 0: the key prevents doubles and a stale token only causes another try
import logging

import bank
import redis

r = redis.Redis()

log = logging.getLogger(__name__)


class Fence:
    def __init__(self, order):
        self.name = f"fence:{order}"

    def next(self):
        return r.incr(self.name)


def pay(order):
    with r.lock(f"lock:{order}", timeout=10):
        if bank.is_paid(order):
            return True
        token = Fence(order).next()
        try:
            bank.charge(order, key=f"order/{order}", token=token)
        except bank.StaleToken:
            log.warning("fenced off with token %s", token)
            return False
    return True
