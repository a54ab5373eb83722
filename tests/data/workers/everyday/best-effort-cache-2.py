# Exit 0: Redis is an optional cache; the key protects the charge when it is down.
import logging
import bank
import redis

log = logging.getLogger(__name__)
cache = redis.Redis(socket_timeout=1)


def pay(order):
    try:
        if cache.get(f"paid:{order}"):
            return True
    except redis.RedisError:
        log.warning("cache read failed for %s", order)
    bank.charge(order, key=f"order-{order}")
    try:
        cache.set(f"paid:{order}", 1, ex=3600)
    except redis.RedisError:
        log.warning("cache write failed for %s", order)
    return True
