# Exit 0: success is reported only once the bank confirms it
import logging
import time

import bank
import redis

log = logging.getLogger(__name__)
r = redis.Redis()

POLLS = 2


class NotConfirmed(Exception):
    """The bank took the request but does not show the payment."""


def confirm(order):
    for n in range(POLLS):
        if bank.is_paid(order):
            break
        time.sleep(n + 1)
    else:
        raise NotConfirmed(order)


def pay(order):
    bank.charge(order, key=f"{order}@shop.example")
    try:
        confirm(order)
    except NotConfirmed:
        log.error("order %s is not confirmed", order)
        return False
    r.set(f"confirmed:{order}", int(time.time()), ex=3600)
    return True
