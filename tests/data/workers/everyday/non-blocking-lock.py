# Exit 0: a busy lock returns False, and an expired lock is covered by the key.
import logging

import bank
import redis

log = logging.getLogger("payments")
client = redis.Redis()


def pay(order):
    lock = client.lock(f"pay:{order}", timeout=15)
    if not lock.acquire(blocking=False):
        return False
    try:
        bank.charge(order, key=str(order))
    finally:
        try:
            lock.release()
        except redis.exceptions.LockError:
            log.warning("lock of order %s had expired", order)
    return True
