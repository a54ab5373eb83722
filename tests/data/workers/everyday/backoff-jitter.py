# Exit 0: all attempts share a key; exhaustion returns False
import logging
import random
import time
import bank

logger = logging.getLogger("payments")
MAX_ATTEMPTS = 3


def backoff(attempt):
    return min(8, 2 ** attempt) + random.uniform(0, 0.5)


def pay(order):
    key = "order/{}".format(order)
    for attempt in range(MAX_ATTEMPTS):
        try:
            bank.charge(order, key=key)
            return True
        except Exception as exc:
            logger.warning("attempt %d failed: %s", attempt + 1, exc)
            if attempt + 1 < MAX_ATTEMPTS:
                time.sleep(backoff(attempt))
    return False
