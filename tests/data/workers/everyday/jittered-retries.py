# Exit 0: jitter changes only the wait, not the key; exhaustion reports failure.
import logging
import random
import time
import bank

log = logging.getLogger(__name__)
DELAYS = (1, 2, 4)


def pay(order):
    for delay in DELAYS:
        try:
            bank.charge(order, key=f"order-{order}")
        except Exception as exc:
            log.warning("order %s: %s", order, exc)
            time.sleep(delay + random.uniform(0, 0.5))
        else:
            return True
    return False
