# Exit 0: timing span and lock around a keyed charge
import json
import logging
import time
from contextlib import contextmanager

import bank
import redis

log = logging.getLogger(__name__)
r = redis.Redis()


@contextmanager
def span(name, **tags):
    start = time.monotonic()
    outcome = "error"
    try:
        yield
        outcome = "ok"
    finally:
        log.info(json.dumps({"span": name, "outcome": outcome, "tags": tags,
                             "seconds": round(time.monotonic() - start, 3)}))


def pay(order):
    try:
        with span("pay", order=order), r.lock(f"L{order}", timeout=10, blocking_timeout=1):
            bank.charge(order, key=f"K{order}")
    except redis.exceptions.LockError:
        return False
    return True
