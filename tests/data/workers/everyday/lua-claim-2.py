# Exit 0: the claim expires, done follows the charge, and the key is stable
import uuid

import bank
import redis

r = redis.Redis(decode_responses=True)

CLAIM = """
if redis.call('exists', KEYS[1]) == 1 then return 'done' end
if redis.call('set', KEYS[2], ARGV[1], 'NX', 'EX', ARGV[2]) then return 'go' end
return 'busy'
"""
CLAIM_SECONDS = 8


def pay(order):
    done, claim = f"done:{order}", f"claim:{order}"
    verdict = r.eval(CLAIM, 2, done, claim, uuid.uuid4().hex, CLAIM_SECONDS)
    if verdict == "done":
        return True
    if verdict != "go":
        return False
    bank.charge(order, key=f"claim-{order}")
    r.set(done, "1")
    return True
