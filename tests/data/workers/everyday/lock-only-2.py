# Exit 1: a pause outlasts the lock between the check and an unkeyed charge
import logging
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

log = logging.getLogger(__name__)


def pay(order):
    name, owner = f"lock:{order}", uuid.uuid4().hex
    if not r.set(name, owner, nx=True, ex=10):
        return False
    try:
        if not bank.is_paid(order):
            bank.charge(order)
            log.info("charged %s", order)
        return True
    finally:
        r.eval(RELEASE, 1, name, owner)
