# Exit 1: a crash after the marker makes the next worker report an unpaid order as paid.
import bank
import redis

client = redis.Redis()


def pay(order):
    if not client.setnx(f"seen:{order}", 1):
        return
    bank.charge(order, key=f"order-{order}")
