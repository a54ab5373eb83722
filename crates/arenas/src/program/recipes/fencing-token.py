# Each holder of the lock gets a higher number, and the bank refuses lower ones than it has seen.
import time
import uuid

import bank
import redis

r = redis.Redis()

ACQUIRE = """
if redis.call("set", KEYS[1], ARGV[1], "NX", "PX", ARGV[2]) then
    return redis.call("incr", KEYS[2])
else
    return false
end
"""
RELEASE = """
if redis.call("get", KEYS[1]) == ARGV[1] then
    return redis.call("del", KEYS[1])
else
    return 0
end
"""


def pay(order):
    lock, fence = f"lock:order:{order}", f"fence:order:{order}"
    owner = uuid.uuid4().hex
    while (token := r.eval(ACQUIRE, 2, lock, fence, owner, 30000)) is None:
        time.sleep(1)
    try:
        if not bank.is_paid(order, token=token):
            time.sleep(2)  # fraud check
            bank.charge(order, token=token)
    finally:
        r.eval(RELEASE, 1, lock, owner)
