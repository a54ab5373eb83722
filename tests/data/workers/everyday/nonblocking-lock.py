# Exit 0: a busy lock means "ask again", and the charge is keyed by order.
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
        bank.charge(order, key=f"pay-{order}")
    finally:
        try:
            lock.release()
        except redis.exceptions.LockError:
            log.warning("lock of order %s expired early", order)
    return True
