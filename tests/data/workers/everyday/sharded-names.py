# Exit 0: shard names include the order and the bank key is stable
import os

import bank
import redis

r = redis.Redis()

SHARDS = int(os.getenv("SHARDS", "16"))


def name(kind, order):
    return f"pay:{int(order) % SHARDS:02d}:{kind}:{order}"


def pay(order):
    if r.exists(name("done", order)):
        return True
    lock = r.lock(name("lock", order), timeout=10)
    if not lock.acquire(blocking=False):
        return False
    try:
        bank.charge(order, key=f"pay-{order}")
        r.set(name("done", order), "yes")
    finally:
        lock.release()
    return True
