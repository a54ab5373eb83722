# Exit 1: After a crash, the next try waits until the bank has forgotten the key.
import time
import bank
import redis

r = redis.Redis(socket_timeout=2)
STALE_AFTER = 36 * 3600


def pay(order):
    name = f"payment:{order}"
    started = r.hget(name, "started")
    if started is not None and time.time() - float(started) < STALE_AFTER:
        return False
    r.hset(name, "started", time.time())
    try:
        bank.charge(order, key=f"order-{order}")
    finally:
        r.hdel(name, "started")
