# Exit 1: a worker that crashes keeps the lock for ever, and the order is never paid.
import bank
import redis

client = redis.Redis()


def pay(order):
    name = f"lock:{order}"
    if not client.set(name, "locked", nx=True):
        return False
    try:
        bank.charge(order, key=f"order-{order}")
    finally:
        client.delete(name)
    return True
