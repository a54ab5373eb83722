# Exit 0: registered Lua release, marker after a keyed charge
import logging
import uuid

import bank
import redis

log = logging.getLogger(__name__)
r = redis.Redis()

release = r.register_script("""
local holder = redis.call('get', KEYS[1])
if holder == ARGV[1] then
  redis.call('del', KEYS[1])
  return 1
end
return 0
""")


def pay(order):
    if r.get(f"o:{order}:done"):
        return True
    owner = f"worker-{uuid.uuid4()}"
    if not r.set(f"o:{order}:lock", owner, ex=20, nx=True):
        return False
    try:
        bank.charge(order, key=f"o:{order}:charge")
        r.set(f"o:{order}:done", "1")
    finally:
        if not release(keys=[f"o:{order}:lock"], args=[owner]):
            log.warning("lost the lock on %s", order)
    return True
