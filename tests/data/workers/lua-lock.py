import bank
import redis

r = redis.Redis()

# One step, so that nobody sees a lock without its time to live.
ACQUIRE = """
if redis.call('setnx', KEYS[1], ARGV[1]) == 0 then
    return false
end
redis.call('pexpire', KEYS[1], ARGV[2])
return redis.call('incr', KEYS[1] .. ':times')
"""
RELEASE = "for _, key in ipairs(KEYS) do redis.call('del', key) end"


def pay(order):
    key = f"lock:{order}"
    if not r.eval(ACQUIRE, 1, key, "me", 10_000):
        return False
    if not bank.is_paid(order):
        bank.charge(order)
    r.eval(RELEASE, 1, key)
