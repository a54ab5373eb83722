# Exit 1: a crash leaves a lock without expiry and the order is never paid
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


@contextlib.contextmanager
def exclusive(name):
    owner = str(uuid.uuid4())
    if not r.set(name, owner, nx=True):
        raise RuntimeError("busy")
    try:
        yield
    finally:
        r.eval(RELEASE, 1, name, owner)


def pay(order):
    with exclusive(f"lock:{order}"):
        bank.charge(order, key=f"order-{order}")
