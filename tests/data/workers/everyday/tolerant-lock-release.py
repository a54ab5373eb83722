# Exit 0: an expired lock is only logged; the key keeps the charge single.
import logging
import bank
import redis
from redis.exceptions import LockError

client = redis.Redis()


def release_quietly(lock):
    try:
        lock.release()
    except LockError:
        logging.warning("Lock expired before release")


def pay(order):
    lock = client.lock(f"payment:{order}", timeout=10)
    if not lock.acquire(blocking_timeout=2):
        return False
    try:
        bank.charge(order, key=f"payment:{order}")
    finally:
        release_quietly(lock)
