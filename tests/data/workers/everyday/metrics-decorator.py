# Exit 0: metrics re-raise errors and the key is stable
import functools
import logging
import time

import bank

log = logging.getLogger(__name__)

METRICS = {}


def bump(name):
    METRICS[name] = METRICS.get(name, 0) + 1


def instrumented(fn):
    @functools.wraps(fn)
    def inner(order):
        t0 = time.time()
        try:
            value = fn(order)
        except Exception:
            bump("errors")
            raise
        else:
            bump("ok")
            return value
        finally:
            log.info("pay took %d ms", int((time.time() - t0) * 1000))
    return inner


@instrumented
def pay(order):
    bank.charge(order, key=f"checkout:{order}")
