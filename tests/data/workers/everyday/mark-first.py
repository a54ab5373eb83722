# Exit 1: a crash after the marker makes the next try report an unpaid order as paid
import functools
import logging

import bank
import redis

r = redis.Redis()

log = logging.getLogger(__name__)


def deduplicate(fn):
    @functools.wraps(fn)
    def wrapper(order):
        if not r.set(f"seen:{order}", "1", nx=True, ex=86400):
            log.info("skipping duplicate %s", order)
            return True
        return fn(order)
    return wrapper


@deduplicate
def pay(order):
    bank.charge(order, key=f"order-{order}")
    return True
