# Exit 1: the attempt number is in the key, so a lost answer charges twice
import logging
import time

import bank

log = logging.getLogger(__name__)

MAX_ATTEMPTS = 3


class PaymentFailed(Exception):
    pass


def key_for(order, attempt):
    return f"order-{order}-try-{attempt}"


def pay(order):
    for attempt in range(MAX_ATTEMPTS):
        try:
            bank.charge(order, key=key_for(order, attempt))
            return True
        except Exception as exc:
            log.warning("try %d failed: %s", attempt, exc)
            time.sleep(2 ** attempt)
    raise PaymentFailed(order)
