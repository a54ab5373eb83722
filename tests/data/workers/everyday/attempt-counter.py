# Exit 0: the counter only feeds logs, never the key
import logging
import os

import bank
import redis

log = logging.getLogger(__name__)
r = redis.Redis()

ALERT_AFTER = int(os.environ.get("ALERT_AFTER", 5))


def note_attempt(order):
    name = f"attempts:{order}"
    count = r.incr(name)
    r.expire(name, 3600)
    return count


def pay(order):
    count = note_attempt(order)
    if count > ALERT_AFTER:
        log.error("order %s is on attempt %d", order, count)
    try:
        bank.charge(order, key=f"invoice#{order}")
    except Exception:
        log.exception("attempt %d failed", count)
        raise
    r.delete(f"attempts:{order}")
    return True
