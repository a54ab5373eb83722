# Exit 0: the lease expires, a busy lease means retry, and the bank deduplicates.
import uuid
import bank
import redis

RELEASE = """
if redis.call('get', KEYS[1]) == ARGV[1] then
    return redis.call('del', KEYS[1])
end
return 0
"""
client = redis.Redis()


def pay(order):
    name, owner = f"lease:{order}", uuid.uuid4().hex
    if not client.set(name, owner, nx=True, px=15000):
        return False
    try:
        bank.charge(order, key=f"order-{order}")
    finally:
        client.eval(RELEASE, 1, name, owner)
