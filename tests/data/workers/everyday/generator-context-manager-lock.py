# Exit 0: a busy lock raises so the order comes back, and the charge has a stable key.
from contextlib import contextmanager

import bank
import redis

client = redis.Redis()


@contextmanager
def order_lock(order):
    lock = client.lock(f"orders:{order}:lock", timeout=20)
    if not lock.acquire(blocking=False):
        raise RuntimeError(f"order {order} is busy")
    try:
        yield
    finally:
        lock.release()


def pay(order):
    with order_lock(order):
        bank.charge(order, key=f"orders:{order}")
