# Exit 0: the marker is written only after a keyed charge has succeeded.
import bank
import redis

cache = redis.Redis(decode_responses=True)
ONE_DAY = 24 * 60 * 60


def pay(order):
    marker = f"paid:{order}"
    if cache.get(marker) == "yes":
        return True
    bank.charge(order, key=f"charge:{order}")
    cache.set(marker, "yes", ex=ONE_DAY)
    return True
