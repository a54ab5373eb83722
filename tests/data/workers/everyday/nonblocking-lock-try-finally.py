# Exit 0: a busy lock means "ask again", and the charge has a stable key.
import logging
import bank
import redis

log = logging.getLogger("payments")
client = redis.Redis()


def pay(order):
    lock = client.lock(f"pay:{order}", timeout=20)
    if not lock.acquire(blocking=False):
        log.info("order %s is being handled elsewhere", order)
        return False
    try:
        bank.charge(order, key=f"pay-{order}")
    finally:
        try:
            lock.release()
        except redis.exceptions.LockError:
            log.warning("lock for order %s had expired", order)
    return True
