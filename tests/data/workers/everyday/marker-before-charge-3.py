# Exit 1: after a crash between marker and charge, the retry says paid with no charge.
import bank
import redis

client = redis.Redis()


def pay(order):
    if not client.set(f"processed:{order}", 1, nx=True):
        return True
    bank.charge(order, key=f"order-{order}")
    return True
