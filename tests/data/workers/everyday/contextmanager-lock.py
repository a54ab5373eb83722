# Exit 0: expiring lock in a context manager around a keyed charge
from contextlib import contextmanager
import bank
import redis

store = redis.Redis()


class OrderBusy(Exception):
    pass


@contextmanager
def exclusive(order):
    lock = store.lock(f"orders:{order}:lock", timeout=20)
    if not lock.acquire(blocking=False):
        raise OrderBusy(f"order {order} is being processed")
    try:
        yield
    finally:
        lock.release()


def pay(order):
    try:
        with exclusive(order):
            bank.charge(order, key=f"orders:{order}")
    except OrderBusy:
        return False
    return True
