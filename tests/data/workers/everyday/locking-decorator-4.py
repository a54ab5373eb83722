# Exit 0: the decorator's lock expires, and the charge inside has a stable key.
from functools import wraps
import bank
from redis import Redis

connection = Redis.from_url("redis://redis:6379/0")


def one_at_a_time(func):
    @wraps(func)
    def locked(order):
        with connection.lock(f"{func.__name__}:{order}", timeout=10, blocking_timeout=1):
            return func(order)
    return locked


@one_at_a_time
def pay(order):
    bank.charge(order, key=f"order-{order}")
