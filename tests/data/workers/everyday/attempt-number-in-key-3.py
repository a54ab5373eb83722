# Exit 1: a retry after a lost answer has a different key and charges again.
import time
import bank


def pay(order):
    for attempt in range(3):
        try:
            bank.charge(order, key=f"order-{order}-{attempt}")
            return True
        except Exception:
            time.sleep(1)
    return False
