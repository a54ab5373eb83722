# Exit 0: stable key under an expiring lock that only its owner releases
import contextlib
import uuid

import bank
import redis

r = redis.Redis()

RELEASE = """
if redis.call("get", KEYS[1]) == ARGV[1] then
    return redis.call("del", KEYS[1])
end
return 0
"""


class Busy(Exception):
    pass


@contextlib.contextmanager
def mutex(name, ttl=10):
    owner = str(uuid.uuid4())
    if not r.set(name, owner, nx=True, ex=ttl):
        raise Busy(name)
    try:
        yield
    finally:
        r.eval(RELEASE, 1, name, owner)


def pay(order):
    try:
        with mutex(f"mutex:{order}"):
            bank.charge(order, key=f"pay:{order}")
    except Busy:
        return False
    return True
