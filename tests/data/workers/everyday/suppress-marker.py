# Exit 0: a failed marker write is harmless after a keyed charge
import contextlib
import bank
import redis

r = redis.Redis(socket_timeout=3)


def pay(order):
    with contextlib.suppress(redis.RedisError):
        if r.get(f"settled/{order}") == b"yes":
            return True
    bank.charge(order, key=f"settle/{order}")
    with contextlib.suppress(redis.RedisError):
        r.set(f"settled/{order}", "yes", ex=7200)
    return True
