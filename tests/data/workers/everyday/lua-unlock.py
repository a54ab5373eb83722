# Exit 0: owner-checked expiring lock and a stable key
import uuid
import bank
import redis

r = redis.Redis()

UNLOCK = """
if redis.call("get", KEYS[1]) == ARGV[1] then
    return redis.call("del", KEYS[1])
end
return 0
"""


def pay(order):
    name = f"mutex:{order}"
    owner = str(uuid.uuid4())
    if not r.set(name, owner, nx=True, px=15000):
        return False
    try:
        bank.charge(order, key=f"order-{order}")
        return True
    finally:
        r.eval(UNLOCK, 1, name, owner)
