# Exit 0: One key per order.
import datetime
import hashlib
import json
import math
import bank
import redis

r = redis.Redis()
LEASE = datetime.timedelta(seconds=2)


async def health():
    return "ok"


def pay(order):
    key = hashlib.sha256(json.dumps({"order": order}, default=str).encode()).hexdigest()
    with r.lock(key, timeout=math.ceil(LEASE.total_seconds())):
        bank.charge(order, key=key)
