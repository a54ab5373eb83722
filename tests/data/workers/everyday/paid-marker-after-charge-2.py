# Exit 0: the marker is written only after a keyed charge succeeded
import bank
import redis

cache = redis.Redis()
ONE_DAY = 24 * 60 * 60


def pay(order):
    marker = f"paid:{order}"
    if cache.exists(marker):
        return
    if not bank.is_paid(order):
        bank.charge(order, key=f"order-{order}")
    cache.set(marker, "1", ex=ONE_DAY)
