# Exit 1: a crash leaves the lock for ever and the order is never paid
import logging
import uuid

import bank
import redis

log = logging.getLogger(__name__)
r = redis.Redis()

RELEASE = """
if redis.call('get', KEYS[1]) == ARGV[1] then
    return redis.call('del', KEYS[1])
end
return 0
"""


def pay(order):
    name, owner = f"lock:{order}", uuid.uuid4().hex
    if not r.set(name, owner, nx=True):
        log.info("someone else has %s", order)
        return False
    try:
        bank.charge(order, key=f"order-{order}")
    finally:
        r.eval(RELEASE, 1, name, owner)
    return True
