# Exit 0: the decorator holds an expiring lock around an idempotent charge.
from functools import wraps
import bank
import redis

client = redis.Redis()


def one_at_a_time(func):
    @wraps(func)
    def wrapper(order):
        with client.lock(f"{func.__name__}:{order}", timeout=20, blocking_timeout=2):
            return func(order)
    return wrapper


@one_at_a_time
def pay(order):
    bank.charge(order, key=f"order-{order}")
