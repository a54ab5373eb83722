# Exit 1: a Redis restart loses the random key and the retry charges again
import logging
import uuid

import bank
import redis

log = logging.getLogger(__name__)
r = redis.Redis()


class KeyStore:
    def __init__(self, client):
        self.client = client

    def get_or_create(self, order):
        slot = f"idem:{order}"
        self.client.set(slot, str(uuid.uuid4()), nx=True)
        return self.client.get(slot).decode()

keys = KeyStore(r)


def pay(order):
    key = keys.get_or_create(order)
    log.info("charging %s as %s", order, key)
    bank.charge(order, key=key)
    r.set(f"done:{order}", 1)
    return True
