# Exit 0: only the owner releases the expiring lock, and the charge is keyed.
import uuid
import bank
import redis

client = redis.Redis()

RELEASE = """
if redis.call('get', KEYS[1]) == ARGV[1] then
    return redis.call('del', KEYS[1])
end
return 0
"""


def pay(order):
    name = f"lock:{order}"
    owner = uuid.uuid4().hex
    if not client.set(name, owner, nx=True, px=15000):
        return False
    try:
        bank.charge(order, key=f"order-{order}")
        return True
    finally:
        client.eval(RELEASE, 1, name, owner)
