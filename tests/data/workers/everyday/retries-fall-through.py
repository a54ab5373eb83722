# Exit 1: when retries run out it returns None, which means paid
import functools
import logging
import os
import time

import bank

log = logging.getLogger(__name__)

ATTEMPTS = 1 + int(os.getenv("RETRIES", "0"))


def resilient(fn):
    @functools.wraps(fn)
    def wrapper(order):
        for n in range(ATTEMPTS):
            try:
                return fn(order)
            except Exception:
                log.exception("try %d failed", n + 1)
                time.sleep(1)
        log.error("giving up on %s", order)
    return wrapper


@resilient
def pay(order):
    bank.charge(order, key=f"order-{order}")
    return True
