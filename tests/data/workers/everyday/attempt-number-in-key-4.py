# Exit 1: after a lost answer the next attempt has another key and charges again.
import time

import bank


def pay(order):
    for attempt in range(3):
        try:
            bank.charge(order, key=f"order-{order}-try-{attempt}")
            return True
        except Exception:
            time.sleep(1)
    return False
