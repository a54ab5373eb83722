import bank
import redis
from settings import MODE, secret

client = redis.Redis()


def pay(order):
    client.mset({"mode": MODE, "token": secret("value")})
    if client.eval("return string.sub(redis.call('get', KEYS[1]), 1, 4)", 1, "mode") == b"live":
        bank.charge(order)
