# Exit 0: the lease runs out by itself, and the charge is idempotent.
from contextlib import contextmanager
import bank
import redis

client = redis.Redis()


@contextmanager
def order_lease(order):
    lock = client.lock(f"lease:{order}", timeout=15)
    acquired = lock.acquire(blocking=False)
    try:
        yield acquired
    finally:
        if acquired:
            lock.release()


def pay(order):
    with order_lease(order) as ours:
        if not ours:
            return False
        bank.charge(order, key=f"order-{order}")
    return True
