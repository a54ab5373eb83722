# Exit 0: Redis errors are ignored, bank errors are not
import logging
from contextlib import suppress

import bank
import redis

log = logging.getLogger(__name__)
r = redis.Redis()


def cached(order):
    try:
        return r.get(f"paid:{order}") == b"yes"
    except redis.RedisError as exc:
        log.warning("cache is down: %s", exc)
        return False


def remember(order):
    with suppress(redis.RedisError):
        r.set(f"paid:{order}", "yes", ex=600)


def pay(order):
    if cached(order):
        return "already paid"
    bank.charge(order, key=f"web-{order}")
    remember(order)
    return "paid"
