# Exit 0: owner-checked release, marker after the charge, stable key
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

release = r.register_script(RELEASE)


def pay(order):
    lock, done = f"l:{order}", f"d:{order}"
    if r.get(done):
        return True
    me = str(uuid.uuid4())
    if not r.set(lock, me, nx=True, ex=10):
        return False
    try:
        bank.charge(order, key=f"k:{order}")
        r.set(done, "1")
        return True
    finally:
        release(keys=[lock], args=[me])
