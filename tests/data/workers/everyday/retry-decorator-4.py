# Exit 0: the decorator repeats an idempotent call and never hides the last failure.
import functools
import logging
import time
import bank

log = logging.getLogger(__name__)


def retry(times, delay):
    def decorate(func):
        @functools.wraps(func)
        def wrapper(*args, **kwargs):
            for _ in range(times - 1):
                try:
                    return func(*args, **kwargs)
                except Exception as exc:
                    log.warning("retrying after %s", exc)
                    time.sleep(delay)
            return func(*args, **kwargs)
        return wrapper
    return decorate


@retry(times=3, delay=1)
def pay(order):
    bank.charge(order, key=f"order/{order}")
