# Exit 0: the marker is written only after a keyed charge
import bank
import redis

cache = redis.Redis(decode_responses=True)
ONE_DAY = 24 * 60 * 60


def pay(order):
    marker = "paid:%s" % order
    if cache.exists(marker):
        return True
    bank.charge(order, key="charge-%s" % order)
    cache.set(marker, "1", ex=ONE_DAY)
    return True
