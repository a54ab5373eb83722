# Exit 0: a busy worker returns False, and the key stops duplicates
import bank
import redis

client = redis.Redis()


def pay(order):
    lock = client.lock(f"pay:{order}", timeout=15)
    if not lock.acquire(blocking=False):
        return False
    try:
        if not bank.is_paid(order):
            bank.charge(order, key=f"pay:{order}")
        return True
    finally:
        lock.release()
