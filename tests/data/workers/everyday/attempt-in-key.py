# Exit 1: the attempt number in the key defeats deduplication
import time
import bank

ATTEMPTS = 3


def pay(order):
    for attempt in range(ATTEMPTS):
        try:
            bank.charge(order, key=f"order-{order}-try-{attempt}")
            return True
        except Exception:
            time.sleep(1)
    return False
