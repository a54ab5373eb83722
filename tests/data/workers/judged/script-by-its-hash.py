# Exit 2: a real Redis forgets the script when it restarts.
import uuid
import bank
import redis

r = redis.Redis(socket_timeout=5)
ACQUIRE = r.script_load("return redis.call('set', KEYS[1], ARGV[1], 'NX', 'EX', 20)")


def pay(order):
    if not r.evalsha(ACQUIRE, 1, f"lock:{order}", uuid.uuid4().hex):
        return False
    bank.charge(order, key=f"order-{order}")
