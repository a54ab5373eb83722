# Exit 0: the stored key is derived from the order, so it survives a Redis restart
import logging

import bank
import redis

log = logging.getLogger(__name__)
r = redis.Redis()

KEY_TTL = 7 * 86400


def idempotency_key(order):
    slot = f"idem:{order}"
    stored = r.get(slot)
    if stored is not None:
        return stored.decode("utf-8")
    key = f"v1-order-{order}"
    r.set(slot, key, nx=True, ex=KEY_TTL)
    return key


def pay(order):
    key = idempotency_key(order)
    log.info("charging %s with %s", order, key)
    bank.charge(order, key=key)
    return {"order": order, "reference": key}
