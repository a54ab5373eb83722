# Exit 0: configuration has defaults and the key is stable
import os
import time
import bank

MERCHANT = os.environ.get("MERCHANT_ID", "acme")
ATTEMPTS = int(os.getenv("PAYMENT_ATTEMPTS", "2"))
DELAY = float(os.getenv("PAYMENT_RETRY_DELAY", "1.5"))


def pay(order):
    remaining = ATTEMPTS
    while remaining > 0:
        remaining -= 1
        try:
            bank.charge(order, key=f"{MERCHANT}-{order}")
        except Exception:
            time.sleep(DELAY)
        else:
            return True
    return False
