# Exit 1: the marker precedes the charge, so an unpaid order is reported paid
import logging

import bank
import redis

log = logging.getLogger(__name__)
r = redis.Redis()


class Deduplicator:
    def __init__(self, client, ttl=86400):
        self.client = client
        self.ttl = ttl

    def first_time(self, order):
        return bool(self.client.set(f"seen:{order}", 1, nx=True, ex=self.ttl))

dedupe = Deduplicator(r)


def pay(order):
    if not dedupe.first_time(order):
        log.info("duplicate delivery of %s", order)
        return True
    bank.charge(order, key=f"order-{order}")
    return True
