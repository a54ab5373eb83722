# Exit 1: a crash between the charge and the flag leads to a second charge.
import bank
import redis

client = redis.Redis()


def pay(order):
    if not client.exists(f"paid:{order}"):
        bank.charge(order)
        client.set(f"paid:{order}", 1)
