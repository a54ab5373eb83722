import bank
import redis
from settings import secret

client = redis.Redis(socket_timeout=None)


def pay(order):
    if not client.set(f"lock:{secret('key')}:{order}", 1, nx=True, ex=30):
        return False
    bank.charge(order)
