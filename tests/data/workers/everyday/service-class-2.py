# Exit 0: the key is derived from the order, so the lock and timings are only extras
import logging
import time

import bank
import redis

r = redis.Redis()

log = logging.getLogger(__name__)


class PaymentService:
    lock_timeout = 10

    def __init__(self, conn):
        self.conn = conn

    def settle(self, order):
        started = time.monotonic()
        with self.conn.lock(f"lock:{order}", timeout=self.lock_timeout):
            bank.charge(order, key=f"order-{order}")
        log.info("order %s took %.2fs", order, time.monotonic() - started)

service = PaymentService(r)


def pay(order):
    service.settle(order)
    return True
