# Exit 0: jitter changes only the waits; the key stays, and giving up returns False.
import random
import time
import bank

BASE_DELAY = 0.5
MAX_DELAY = 4


def pay(order):
    for attempt in range(3):
        try:
            bank.charge(order, key=f"order-{order}")
        except (TimeoutError, ConnectionError):
            time.sleep(random.uniform(0, min(MAX_DELAY, BASE_DELAY * 2 ** attempt)))
        else:
            return True
    return False
