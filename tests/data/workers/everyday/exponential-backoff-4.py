# Exit 0: retries share one key, and the last failure is raised.
import time

import bank

MAX_ATTEMPTS = 3


def pay(order):
    for attempt in range(MAX_ATTEMPTS):
        try:
            bank.charge(order, key=f"order:{order}")
            return
        except Exception:
            if attempt == MAX_ATTEMPTS - 1:
                raise
            time.sleep(2 ** attempt)
