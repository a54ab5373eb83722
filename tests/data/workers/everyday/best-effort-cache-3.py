# Exit 0: cache errors fall back to a keyed charge, whose errors propagate.
from contextlib import suppress
import bank
import redis

cache = redis.Redis(socket_timeout=2)


def pay(order):
    with suppress(redis.RedisError):
        if cache.exists(f"done:{order}"):
            return
    bank.charge(order, key=f"order-{order}")
    with suppress(redis.RedisError):
        cache.set(f"done:{order}", 1)
