# Exit 0: Redis is only a shortcut, and the keyed charge decides
import logging
import bank
import redis

log = logging.getLogger(__name__)
cache = redis.Redis()


def pay(order):
    try:
        if cache.get(f"settled:{order}"):
            return
    except redis.RedisError:
        log.warning("cache is unavailable, asking the bank")
    bank.charge(order, key=f"settle-{order}")
    try:
        cache.setex(f"settled:{order}", 3600, "yes")
    except redis.RedisError:
        log.warning("could not cache order %s", order)
