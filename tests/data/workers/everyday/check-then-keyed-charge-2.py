# Exit 0: the status check is only a shortcut; the stable key stops a second charge.
import logging
import bank

log = logging.getLogger(__name__)


def pay(order):
    if bank.is_paid(order):
        log.info("order %s was already paid", order)
        return True
    bank.charge(order, key="payment:%s" % order)
    log.info("order %s charged", order)
    return True
