# Exit 1: a busy lock is reported as paid although its holder may have crashed.
import bank
import redis

client = redis.Redis()


def pay(order):
    lock = client.lock(f"lock:{order}", timeout=30)
    if not lock.acquire(blocking=False):
        return
    try:
        bank.charge(order, key=f"order-{order}")
    finally:
        lock.release()
