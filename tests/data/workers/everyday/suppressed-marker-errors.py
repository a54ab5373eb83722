# Exit 0: only Redis errors are suppressed, never those of the keyed charge.
from contextlib import suppress
import bank
import redis

client = redis.Redis(socket_timeout=1)


def pay(order):
    bank.charge(order, key=f"order-{order}")
    with suppress(redis.RedisError):
        client.set(f"dashboard:order:{order}", "paid", ex=3600)
