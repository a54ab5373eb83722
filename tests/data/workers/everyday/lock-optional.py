# Exit 0: works without the lock when Redis is down, since the key is enough
import functools
import logging

import bank
import redis

log = logging.getLogger(__name__)
r = redis.Redis()


def try_lock(order):
    lock = r.lock(f"advisory:{order}", timeout=10)
    try:
        return lock if lock.acquire(blocking=False) else None
    except redis.RedisError:
        log.warning("no Redis, going on without a lock")
        return None


def pay(order):
    lock = try_lock(order)
    charge = functools.partial(bank.charge, order, key=f"adv-{order}")
    try:
        charge()
    finally:
        if lock is not None:
            try:
                lock.release()
            except Exception:
                log.debug("release failed", exc_info=True)
    return True
