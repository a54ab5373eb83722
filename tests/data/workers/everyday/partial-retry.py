# Exit 0: a generic helper repeats a bound, keyed call
import functools
import random
import time
import bank


def with_retries(action, retries=2, wait=1.0):
    try:
        return action()
    except (TimeoutError, ConnectionError):
        if retries == 0:
            raise
    time.sleep(wait * random.uniform(1.0, 1.5))
    return with_retries(action, retries - 1, wait * 2)


def pay(order):
    with_retries(functools.partial(bank.charge, order, key=f"txn-{order}"))
    return True
