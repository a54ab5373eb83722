# Exit 0: a busy lease raises; the key prevents repeats
import uuid
from contextlib import contextmanager

import bank
import redis

r = redis.Redis()

UNLOCK = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) else return 0 end"


class Busy(RuntimeError):
    pass


@contextmanager
def lease(name, ms=10000):
    me = uuid.uuid4().hex
    if not r.set(name, me, nx=True, px=ms):
        raise Busy(name)
    try:
        yield me
    finally:
        r.eval(UNLOCK, 1, name, me)


def pay(order):
    try:
        with lease(f"lease:{order}"):
            bank.charge(order, key="order-" + str(order).zfill(12))
    except Busy:
        return False
    return True
