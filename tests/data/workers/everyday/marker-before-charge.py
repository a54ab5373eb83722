# Exit 1: after a crash between marker and charge, the order is called paid.
import bank
import redis

client = redis.Redis()


def pay(order):
    if not client.set(f"processed:{order}", 1, nx=True, ex=86400):
        return True
    bank.charge(order, key=f"order-{order}")
    return True
