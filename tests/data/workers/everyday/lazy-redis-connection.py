# Exit 0: the lazily opened cache only records charges that the bank confirmed under a key.
import bank
import redis

_client = None


def get_redis():
    global _client
    if _client is None:
        _client = redis.Redis()
    return _client


def pay(order):
    if get_redis().exists(f"paid:{order}"):
        return
    bank.charge(order, key=f"order-{order}")
    get_redis().setex(f"paid:{order}", 86400, 1)
