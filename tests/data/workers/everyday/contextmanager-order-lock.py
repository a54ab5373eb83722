# Exit 0: a busy lock raises, and the charge is keyed by order.
from contextlib import contextmanager
import bank
import redis

client = redis.Redis()


class OrderBusy(Exception):
    pass


@contextmanager
def exclusive(order):
    lock = client.lock(f"orders:{order}:lock", timeout=10)
    if not lock.acquire(blocking=False):
        raise OrderBusy(order)
    try:
        yield
    finally:
        lock.release()


def pay(order):
    with exclusive(order):
        bank.charge(order, key=f"orders:{order}")
