# Exit 1: a pause past the lease lets two workers charge
import logging
import os
import time
from contextlib import contextmanager

import bank
import redis

log = logging.getLogger(__name__)
r = redis.Redis()

TTL = int(os.getenv("LOCK_TTL", "5"))


@contextmanager
def timed(label):
    start = time.monotonic()
    try:
        yield
    finally:
        log.info("%s: %.2fs", label, time.monotonic() - start)


def pay(order):
    with timed("pay"), r.lock(f"lock:{order}", timeout=TTL):
        if bank.is_paid(order):
            return True
        bank.charge(order)
    return True
