# Exit 1: One pause of more than five minutes charges twice.
import time
import bank
import redis

r = redis.Redis()


def pay(order):
    name, until = f"lock:{order}", time.time() + 300
    if not r.setnx(name, until):
        seen = r.get(name)
        if seen is None or float(seen) > time.time() or r.getset(name, until) != seen:
            return False
    if not bank.is_paid(order):
        bank.charge(order)
    r.delete(name)
