# Exit 1: a failed charge is only logged, so an unpaid order is reported as paid.
import logging

import bank

log = logging.getLogger(__name__)


def pay(order):
    try:
        bank.charge(order, key=f"order-{order}")
    except Exception:
        log.exception("charge of order %s failed", order)
