# Exit 0: an expiring claim only throttles; the key deduplicates
import logging
import bank
import redis

log = logging.getLogger("throttle")
r = redis.Redis()
COOLDOWN = 8


def pay(order):
    if bank.is_paid(order):
        return True
    if not r.set(f"inflight:{order}", "1", nx=True, ex=COOLDOWN):
        log.debug("order %s was tried a moment ago", order)
        return False
    bank.charge(order, key=f"throttled-{order}")
    return True
