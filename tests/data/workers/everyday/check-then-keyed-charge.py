# Exit 0: the check only saves a call; the stable key prevents duplicates.
import logging
import bank

log = logging.getLogger(__name__)


def pay(order):
    if bank.is_paid(order):
        log.info("order %s is already paid", order)
        return True
    bank.charge(order, key=f"payment:{order}")
    log.info("charged order %s", order)
    return True
