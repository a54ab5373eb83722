# Exit 0: configuration only tunes retries; the key never changes.
import os
import time
import bank

ATTEMPTS = max(1, int(os.environ.get("PAY_ATTEMPTS", "2")))
DELAY = float(os.getenv("PAY_DELAY", "1.5"))


def pay(order):
    for _ in range(ATTEMPTS):
        try:
            bank.charge(order, key=f"pay-{order}")
            return True
        except Exception:
            time.sleep(DELAY)
    return False
