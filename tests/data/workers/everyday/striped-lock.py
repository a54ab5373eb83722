# Exit 0: orders share lock stripes but not keys
import functools
import logging
import os
from contextlib import suppress

import bank
import redis

log = logging.getLogger(__name__)
r = redis.Redis()

STRIPES = int(os.getenv("LOCK_STRIPES", "8"))


def locked(fn):
    @functools.wraps(fn)
    def wrapper(order):
        lock = r.lock(f"stripe:{order % STRIPES}", timeout=6)
        if not lock.acquire(blocking=False):
            log.debug("stripe busy for %s", order)
            return False
        try:
            return fn(order)
        finally:
            with suppress(redis.exceptions.LockNotOwnedError):
                lock.release()
    return wrapper


@locked
def pay(order):
    bank.charge(order, key=f"txn{order:0>9}")
    return True
