# Exit 0: the decorator repeats a keyed charge and re-raises when it runs out of tries.
import functools
import time
import bank


def retry(times, delay):
    def decorate(func):
        @functools.wraps(func)
        def wrapper(*args, **kwargs):
            for remaining in range(times - 1, -1, -1):
                try:
                    return func(*args, **kwargs)
                except (TimeoutError, ConnectionError):
                    if not remaining:
                        raise
                    time.sleep(delay)
        return wrapper
    return decorate


@retry(times=3, delay=1)
def pay(order):
    bank.charge(order, key=f"order/{order}")
    return True
