# Exit 1: a crash after the marker leaves an uncharged order reported as paid
import bank
import redis

client = redis.Redis()


def pay(order):
    if not client.set(f"processed:{order}", 1, nx=True):
        return True
    bank.charge(order, key=f"order-{order}")
    return True
