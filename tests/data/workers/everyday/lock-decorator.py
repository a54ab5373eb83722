# Exit 0: a busy lock returns False; the charge is keyed
from functools import wraps
import bank
import redis

pool = redis.Redis()


def single_flight(func):
    @wraps(func)
    def inner(order):
        lock = pool.lock(f"single-flight:{order}", timeout=15)
        if not lock.acquire(blocking=False):
            return False
        try:
            return func(order)
        finally:
            try:
                lock.release()
            except redis.exceptions.LockError:
                pass  # the lease has run out already
    return inner


@single_flight
def pay(order):
    bank.charge(order, key=f"sf-{order}")
    return True
