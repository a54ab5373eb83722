# Exit 0: the marker is written only after a successful keyed charge.
import bank
import redis

cache = redis.Redis()
ONE_DAY = 24 * 60 * 60


def pay(order):
    marker = f"paid:{order}"
    if cache.exists(marker):
        return
    bank.charge(order, key=f"order-{order}")
    cache.set(marker, "1", ex=ONE_DAY)
