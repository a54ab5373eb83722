# Exit 0: a busy lock returns False, and the charge has a stable key.
import bank
import redis

client = redis.Redis()


def pay(order):
    lock = client.lock(f"order:{order}", timeout=15)
    if not lock.acquire(blocking=False):
        return False
    try:
        bank.charge(order, key=f"order-{order}")
    finally:
        lock.release()
    return True
