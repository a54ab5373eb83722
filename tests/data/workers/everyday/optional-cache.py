# Exit 0: Redis is a best-effort cache in front of a keyed charge
import logging
import bank
import redis

log = logging.getLogger(__name__)
cache = redis.Redis(socket_timeout=2)


def known_paid(order):
    try:
        return cache.get(f"done:{order}") is not None
    except redis.RedisError as exc:
        log.warning("cache read failed: %s", exc)
        return False


def remember(order):
    try:
        cache.set(f"done:{order}", 1, ex=86400)
    except redis.RedisError as exc:
        log.warning("cache write failed: %s", exc)


def pay(order):
    if not known_paid(order):
        bank.charge(order, key=f"sale-{order}")
        remember(order)
    return True
