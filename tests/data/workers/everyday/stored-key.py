# Exit 0: the key kept in Redis is rebuilt identically after a loss
import logging

import bank
import redis

r = redis.Redis(decode_responses=True)

log = logging.getLogger(__name__)


def key_for(order):
    slot = f"idem:{order}"
    key = r.get(slot)
    if key is None:
        key = f"ord-{order}-capture"
        r.set(slot, key, ex=86400)  # support looks keys up here
    return key


def pay(order):
    try:
        key = key_for(order)
    except redis.ConnectionError:
        log.error("redis is unreachable")
        return False
    bank.charge(order, key=key)
    return True
