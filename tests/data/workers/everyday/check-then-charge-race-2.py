# Exit 1: two workers can both read "unpaid" and both charge without a key.
import logging
import bank

log = logging.getLogger(__name__)


def pay(order):
    if not bank.is_paid(order):
        log.info("charging order %s", order)
        bank.charge(order)
    return True
