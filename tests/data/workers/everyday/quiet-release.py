# Exit 0: a lost lock is only logged because the key guards the charge
import contextlib
import logging

import bank
import redis

r = redis.Redis()

log = logging.getLogger(__name__)


@contextlib.contextmanager
def held(order):
    lock = r.lock(f"order-lock:{order}", timeout=10, blocking_timeout=2)
    if not lock.acquire():
        raise TimeoutError(f"order {order} is locked")
    try:
        yield lock
    finally:
        try:
            lock.release()
        except redis.exceptions.LockError:
            log.warning("lock for %s had expired", order)


def pay(order):
    with held(order):
        bank.charge(order, key=f"q{order}")
    return True
