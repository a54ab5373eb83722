# Exit 0: Redis is only a shortcut; without it the keyed charge still goes ahead.
import logging
import bank
import redis

log = logging.getLogger(__name__)
cache = redis.Redis(socket_timeout=2)


def known_paid(order):
    try:
        return cache.get(f"paid:{order}") is not None
    except redis.RedisError:
        log.warning("cache unavailable")
        return False


def pay(order):
    if known_paid(order):
        return
    bank.charge(order, key=f"order-{order}")
    try:
        cache.setex(f"paid:{order}", 3600, "1")
    except redis.RedisError:
        log.warning("could not cache order %s", order)
