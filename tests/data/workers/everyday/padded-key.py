# Exit 0: a zero-padded stable key; the marker follows the charge
import bank
from redis import Redis

redis_client = Redis()


def pay(order):
    reference = f"ORD-{order:010d}"
    if redis_client.get(reference):
        return
    bank.charge(order, key=reference)
    redis_client.setnx(reference, "paid")
