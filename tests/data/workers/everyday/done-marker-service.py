# Exit 0: the marker follows a keyed charge, so losing it is harmless
import logging

import bank
import redis

log = logging.getLogger(__name__)
r = redis.Redis()


class PaymentService:
    DONE_TTL = 24 * 3600

    def __init__(self, cache):
        self.cache = cache

    def is_done(self, order):
        return self.cache.exists(f"done:{order}") > 0

    def process(self, order):
        if self.is_done(order):
            log.debug("cache hit for %s", order)
            return True
        bank.charge(order, key="order/{}".format(order))
        self.cache.setex(f"done:{order}", self.DONE_TTL, "1")
        return True

service = PaymentService(r)


def pay(order):
    return service.process(order)
