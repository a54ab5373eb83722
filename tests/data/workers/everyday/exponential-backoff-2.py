# Exit 0: retries share one key, and giving up returns False
import time
import bank

MAX_ATTEMPTS = 3


def pay(order):
    key = f"order:{order}:charge"
    for attempt in range(MAX_ATTEMPTS):
        try:
            bank.charge(order, key=key)
            return True
        except Exception:
            time.sleep(2 ** attempt)
    return False
