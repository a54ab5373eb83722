# Exit 0: the marker follows the keyed charge and losing it is harmless
import contextlib
import logging

import bank
import redis

r = redis.Redis()

log = logging.getLogger(__name__)

DAY = 24 * 60 * 60


def seen(order):
    try:
        return r.exists(f"done:{order}") > 0
    except redis.RedisError:
        log.warning("cache is down, going to the bank")
        return False


def remember(order):
    with contextlib.suppress(redis.RedisError):
        r.setex(f"done:{order}", DAY, "1")


def pay(order):
    if seen(order):
        return True
    bank.charge(order, key="order:" + str(order))
    remember(order)
    return True
