# Exit 0: the decorator repeats a keyed charge and raises the last error
import functools
import time
import bank


def retry(times, delay):
    def decorate(func):
        @functools.wraps(func)
        def wrapper(*args, **kwargs):
            for attempt in range(1, times + 1):
                try:
                    return func(*args, **kwargs)
                except Exception:
                    if attempt == times:
                        raise
                    time.sleep(delay)
        return wrapper
    return decorate


@retry(times=3, delay=1)
def pay(order):
    bank.charge(order, key=f"order-{order}")
