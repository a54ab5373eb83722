# Exit 0: both checks are short cuts before a keyed charge
import functools
import logging
import os

import bank
import redis

r = redis.Redis()

log = logging.getLogger(__name__)

PREFIX = os.getenv("REDIS_PREFIX", "prod")


def locked(fn):
    @functools.wraps(fn)
    def wrapper(order):
        with r.lock(f"{PREFIX}:lock:{order}", timeout=10):
            return fn(order)
    return wrapper


@locked
def pay(order):
    marker = f"{PREFIX}:paid:{order}"
    if r.get(marker) == b"1":
        log.info("duplicate delivery of %s", order)
        return
    if not bank.is_paid(order):
        bank.charge(order, key=f"dc:{order}")
    r.set(marker, "1", ex=3600)
