# Exit 0: bounded waiting for an expiring lock, then a keyed charge
import time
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

SETTINGS = {"ttl": 8, "spins": 3, "wait": 1}


def acquire(name):
    token = uuid.uuid4().hex
    for _ in range(SETTINGS["spins"]):
        if r.set(name, token, nx=True, ex=SETTINGS["ttl"]):
            return token
        time.sleep(SETTINGS["wait"])
    return None


def pay(order):
    name = f"spin:{order}"
    token = acquire(name)
    if token is None:
        return False
    try:
        bank.charge(order, key=str(order))
    finally:
        r.eval(RELEASE, 1, name, token)
