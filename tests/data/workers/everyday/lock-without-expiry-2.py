# Exit 1: a crash leaves the lock forever, and the order is never paid.
import bank
import redis

client = redis.Redis()


def pay(order):
    name = f"lock:{order}"
    if not client.setnx(name, 1):
        return False
    try:
        bank.charge(order, key=f"order-{order}")
    finally:
        client.delete(name)
    return True
