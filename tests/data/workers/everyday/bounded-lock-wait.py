# Exit 0: a wait that runs out returns False, and the charge is keyed
import logging
import bank
import redis

log = logging.getLogger("worker")
client = redis.Redis()


def pay(order):
    try:
        with client.lock(f"order-lock:{order}", timeout=15, blocking_timeout=2):
            bank.charge(order, key=f"order-{order}")
    except redis.exceptions.LockError:
        log.info("order %s is busy or its lock expired", order)
        return False
    return True
