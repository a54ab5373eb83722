# Exit 0: every retry uses one padded key and the last error is raised
import functools
import logging
import random
import time

import bank

log = logging.getLogger(__name__)


def retry(times=3, base=0.5):
    def decorate(fn):
        @functools.wraps(fn)
        def wrapper(*args, **kwargs):
            for attempt in range(times):
                try:
                    return fn(*args, **kwargs)
                except Exception as exc:
                    if attempt == times - 1:
                        raise
                    log.warning("attempt %d failed: %s", attempt + 1, exc)
                    time.sleep(base * 2 ** attempt + random.uniform(0, 0.2))
        return wrapper
    return decorate


@retry(times=3)
def pay(order):
    bank.charge(order, key=f"ORD-{order:010d}")
