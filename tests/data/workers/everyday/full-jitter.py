# Exit 0: jittered retries with one key, False when they run out
import logging
import random
import time

import bank

log = logging.getLogger(__name__)

BASE = 0.5
CAP = 4
TRIES = 3


def backoff(n):
    return random.uniform(0, min(CAP, BASE * 2 ** n))


def pay(order):
    key = "-".join(["shop", "order", str(order)])
    for n in range(TRIES):
        try:
            bank.charge(order, key=key)
            return True
        except Exception as exc:
            log.warning("attempt %d/%d: %s", n + 1, TRIES, exc)
            time.sleep(backoff(n))
    log.error("giving order %s back", order)
    return False
