# Exit 0: bounded waiting for an expiring lock; stable key
import random
import time
import uuid

import bank
import redis

r = redis.Redis()

TRIES = 3
DROP = "if redis.call('get',KEYS[1])==ARGV[1] then return redis.call('del',KEYS[1]) end return 0"


def acquire(name):
    owner = uuid.uuid4().hex
    for _ in range(TRIES):
        if r.set(name, owner, nx=True, px=8000):
            return owner
        time.sleep(0.1 + random.random() / 10)
    return None


def pay(order):
    name = "spin:%s" % order
    owner = acquire(name)
    if owner is None:
        return False
    try:
        if not bank.is_paid(order):
            bank.charge(order, key=str(order))
    finally:
        r.eval(DROP, 1, name, owner)
