# Exit 0: stable key; the owner lock only saves duplicate work
import logging
import time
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
    name = f"lock:payment:{order}"
    owner = str(uuid.uuid4())
    if not r.set(name, owner, nx=True, ex=30):
        log.info("order %s is busy", order)
        return False
    started = time.monotonic()
    try:
        bank.charge(order, key=f"payment-{order}")
        return True
    finally:
        log.info("order %s took %.3fs", order, time.monotonic() - started)
        r.eval(RELEASE, 1, name, owner)
