# Exit 1: a crash leaves the lock forever, and the order is never paid
import bank
import redis

client = redis.Redis()


def pay(order):
    if not client.setnx(f"lock:{order}", "held"):
        return False
    try:
        bank.charge(order, key=f"order-{order}")
    finally:
        client.delete(f"lock:{order}")
