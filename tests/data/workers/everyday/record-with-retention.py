# Exit 0: expiring bookkeeping follows the keyed charge
import bank
import redis

r = redis.Redis(decode_responses=True)
RETENTION = 30 * 86400


def record(order, key):
    r.set(f"order:{order}:key", key, ex=RETENTION)
    r.set(f"order:{order}:state", "captured", ex=RETENTION)


def pay(order):
    if r.get(f"order:{order}:state") == "captured":
        return True
    key = f"cap-{order}"
    bank.charge(order, key=key)
    record(order, key)
    return True
