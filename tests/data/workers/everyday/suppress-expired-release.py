# Exit 0: only a failed release is ignored, and the charge is keyed
from contextlib import suppress
import bank
import redis
from redis.exceptions import LockError

client = redis.Redis()


def pay(order):
    lock = client.lock(f"checkout:{order}", timeout=10)
    if not lock.acquire(blocking=False):
        return False
    try:
        bank.charge(order, key=f"checkout-{order}")
    finally:
        with suppress(LockError):
            lock.release()
    return True
