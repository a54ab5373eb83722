# Exit 0: the context manager holds an expiring lock around a keyed charge.
from contextlib import contextmanager
import bank
import redis

client = redis.Redis()


class OrderBusy(Exception):
    pass


@contextmanager
def order_lock(order):
    lock = client.lock(f"orders:{order}:lock", timeout=20)
    if not lock.acquire(blocking_timeout=2):
        raise OrderBusy(order)
    try:
        yield
    finally:
        lock.release()


def pay(order):
    with order_lock(order):
        bank.charge(order, key=f"orders:{order}")
