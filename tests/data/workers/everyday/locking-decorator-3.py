# Exit 0: the decorator adds an expiring lock and passes on the result of a keyed charge.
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
    return True
