# Exit 0: the decorator repeats a keyed charge and lets the last error through.
import functools
import time
import bank


def retry(times, delay):
    def decorate(func):
        @functools.wraps(func)
        def wrapper(*args, **kwargs):
            for _ in range(times - 1):
                try:
                    return func(*args, **kwargs)
                except Exception:
                    time.sleep(delay)
            return func(*args, **kwargs)
        return wrapper
    return decorate


@retry(times=3, delay=1)
def pay(order):
    bank.charge(order, key="order:%s" % order)
