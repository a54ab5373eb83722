# Exit 1: a busy lock is reported as paid, though its holder may have died before charging.
import bank
import redis

client = redis.Redis()


def pay(order):
    lock = client.lock(f"lock:{order}", timeout=60)
    if not lock.acquire(blocking=False):
        return True
    try:
        bank.charge(order, key=f"order-{order}")
    finally:
        lock.release()
    return True
