# Exit 1: a crash leaves the lock forever and the order is never paid
import bank
import redis

r = redis.Redis()


def pay(order):
    name = f"lock:{order}"
    if not r.set(name, "1", nx=True):
        return False
    try:
        bank.charge(order, key=f"order-{order}")
    finally:
        r.delete(name)
    return True
