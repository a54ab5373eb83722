# Exit 0: all retries share one key, and the last error is raised.
import time
import bank

MAX_ATTEMPTS = 3


def pay(order):
    key = f"charge-{order}"
    for attempt in range(MAX_ATTEMPTS):
        try:
            bank.charge(order, key=key)
            return
        except Exception:
            if attempt == MAX_ATTEMPTS - 1:
                raise
            time.sleep(2 ** attempt)
