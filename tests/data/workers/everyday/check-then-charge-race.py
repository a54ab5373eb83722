# Exit 1: two workers can both read "unpaid" and both charge.
import logging
import bank

log = logging.getLogger(__name__)


def pay(order):
    if bank.is_paid(order):
        log.info("order %s is already paid", order)
        return
    bank.charge(order)
