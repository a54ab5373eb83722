# Exit 0: the marker is written only after a keyed charge succeeded.
import bank
import redis

cache = redis.Redis(decode_responses=True)


def pay(order):
    marker = f"paid:{order}"
    if cache.get(marker) == "yes":
        return
    bank.charge(order, key=f"order-{order}")
    cache.set(marker, "yes")
