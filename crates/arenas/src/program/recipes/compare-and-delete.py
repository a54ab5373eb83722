# The lock that most articles teach: SET NX with a lifetime, and a script that deletes only one's own lock.
import time
import uuid

import bank
import redis

r = redis.Redis(host="redis", port=6379)

RELEASE = """
if redis.call("get", KEYS[1]) == ARGV[1] then
    return redis.call("del", KEYS[1])
else
    return 0
end
"""


def pay(order):
    lock = f"lock:order:{order}"
    token = str(uuid.uuid4())
    while not r.set(lock, token, nx=True, ex=30):
        time.sleep(1)
    try:
        if not bank.is_paid(order):
            time.sleep(2)  # fraud check
            bank.charge(order)
    finally:
        r.eval(RELEASE, 1, lock, token)
