# Exit 0: the counter only raises an alert and never enters the key
import logging

import bank
import redis

r = redis.Redis()

log = logging.getLogger(__name__)

ALERT_AFTER = 5


def count_attempt(order):
    n = r.incr(f"attempts:{order}")
    r.expire(f"attempts:{order}", 3600)
    return n


def pay(order):
    if count_attempt(order) > ALERT_AFTER:
        log.error("order %s keeps failing", order)
    try:
        bank.charge(order, key=f"charge#{order}")
    except Exception:
        log.exception("charge failed")
        raise
    r.delete(f"attempts:{order}")
