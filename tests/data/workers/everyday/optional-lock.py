# Exit 0: the key protects the charge even when Redis is skipped
import logging

import bank
import redis

r = redis.Redis()

log = logging.getLogger(__name__)


def try_lock(order):
    try:
        return bool(r.set(f"inflight:{order}", "1", nx=True, ex=5))
    except redis.RedisError as exc:
        log.warning("going on without a lock: %s", exc)
        return True


def pay(order):
    if not try_lock(order):
        log.info("order %s is in flight", order)
        return False
    # The flag is a throttle, so we simply let it expire.
    bank.charge(order, key=f"ORDER-{order}")
    return True
