# Exit 1: a crashed holder leaves the lock forever, so the order is never paid.
import bank
import redis

client = redis.Redis()


def pay(order):
    name = f"lock:{order}"
    if not client.setnx(name, "1"):
        return False
    try:
        bank.charge(order, key=f"order-{order}")
    finally:
        client.delete(name)
