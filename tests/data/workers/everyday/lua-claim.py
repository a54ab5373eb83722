# Exit 0: a Lua claim with expiry; done is written after the keyed charge
import logging

import bank
import redis

log = logging.getLogger(__name__)
r = redis.Redis()

CLAIM = """
local state = redis.call('get', KEYS[1])
if state == 'done' then return 2 end
if state then return 0 end
redis.call('set', KEYS[1], 'working', 'EX', ARGV[1])
return 1
"""
BUSY, CLAIMED, DONE = 0, 1, 2


def pay(order):
    name = f"claim:{order}"
    verdict = r.eval(CLAIM, 1, name, 8)
    if verdict == DONE:
        return True
    if verdict == BUSY:
        log.info("%s is being handled", order)
        return False
    bank.charge(order, key=name)
    r.set(name, "done")
    return True
