# Exit 1: a crash leaves the lock held forever, and the order is never paid.
import bank
import redis

client = redis.Redis()


def pay(order):
    if not client.set(f"lock:{order}", "held", nx=True):
        return False
    try:
        bank.charge(order, key=f"order-{order}")
    finally:
        client.delete(f"lock:{order}")
