# Exit 0: the decorated lock can expire, but the charge is keyed by the order.
import functools

import bank
import redis

client = redis.Redis(host="redis", port=6379)


def one_at_a_time(func):
    @functools.wraps(func)
    def wrapper(order):
        with client.lock(f"{func.__name__}:{order}", timeout=15):
            return func(order)
    return wrapper


@one_at_a_time
def pay(order):
    bank.charge(order, key=f"order/{order}")
