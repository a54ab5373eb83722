# Exit 1: a crash after the marker makes an unpaid order look paid.
import bank
import redis

client = redis.Redis()


def pay(order):
    if client.setnx(f"seen:{order}", 1):
        bank.charge(order, key=f"order-{order}")
