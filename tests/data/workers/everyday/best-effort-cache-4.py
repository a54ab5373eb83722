# Exit 0: Redis is only a cache of finished charges; the key protects every miss.
import contextlib

import bank
import redis

cache = redis.Redis(socket_timeout=2, decode_responses=True)


def known_paid(order):
    try:
        return cache.get(f"status:{order}") == "paid"
    except redis.RedisError:
        return False


def pay(order):
    if known_paid(order):
        return
    bank.charge(order, key=f"order-{order}")
    with contextlib.suppress(redis.RedisError):
        cache.setex(f"status:{order}", 3600, "paid")
