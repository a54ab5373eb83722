# Exit 1: a bare return on a busy lock says paid, although the holder may have crashed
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
