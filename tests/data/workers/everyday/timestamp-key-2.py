# Exit 1: the key holds the time, so a later try charges again
import logging
import time
from dataclasses import dataclass

import bank
import redis

log = logging.getLogger(__name__)
r = redis.Redis()


@dataclass
class Payment:
    order: int
    created: int

    @property
    def reference(self):
        return f"PAY-{self.order}-{self.created}"


def pay(order):
    if r.exists(f"receipt:{order}"):
        return True
    payment = Payment(order, int(time.time()))
    bank.charge(order, key=payment.reference)
    r.set(f"receipt:{order}", payment.reference)
    log.info("paid %s", payment.reference)
    return True
