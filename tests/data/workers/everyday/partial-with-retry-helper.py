# Exit 0: the key is bound once, and the helper raises the last error if all tries fail.
from functools import partial
import time
import bank

DELAYS = (1, 2)


def call_with_retries(action):
    for delay in DELAYS:
        try:
            return action()
        except (ConnectionError, TimeoutError):
            time.sleep(delay)
    return action()


def pay(order):
    call_with_retries(partial(bank.charge, order, key=f"order-{order}"))
    return True
