# Exit 1: a bare return on a busy lock reports success for an unpaid order
import logging
import bank
import redis

r = redis.Redis()


def pay(order):
    lock = r.lock(f"lock:{order}", timeout=30)
    if not lock.acquire(blocking=False):
        logging.info("another worker has order %s", order)
        return
    try:
        bank.charge(order, key=f"order-{order}")
    finally:
        lock.release()
