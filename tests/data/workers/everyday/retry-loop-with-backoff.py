# Exit 0: all retries share one key, and the last failure is raised.
import logging
import time
import bank

log = logging.getLogger(__name__)
MAX_ATTEMPTS = 3


def pay(order):
    key = f"order-{order}"
    for attempt in range(1, MAX_ATTEMPTS + 1):
        try:
            bank.charge(order, key=key)
            return True
        except Exception as exc:
            log.warning("attempt %d for %s failed: %s", attempt, order, exc)
            if attempt == MAX_ATTEMPTS:
                raise
            time.sleep(2 ** (attempt - 1))
