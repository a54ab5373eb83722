# Exit 0: the decorator passes on results and errors of a keyed charge
from functools import wraps
import bank
import redis

client = redis.Redis()


def exclusive(func):
    @wraps(func)
    def wrapper(order):
        with client.lock(f"{func.__name__}:{order}", timeout=20):
            return func(order)
    return wrapper


@exclusive
def pay(order):
    if not bank.is_paid(order):
        bank.charge(order, key=f"purchase-{order}")
