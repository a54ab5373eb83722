# Exit 0: the marker is written only after a keyed charge, so losing it is harmless.
import bank
import redis

client = redis.Redis()
ONE_DAY = 24 * 60 * 60


def pay(order):
    marker = f"paid:{order}"
    if client.exists(marker):
        return
    bank.charge(order, key=f"order:{order}")
    client.set(marker, "1", ex=ONE_DAY)
