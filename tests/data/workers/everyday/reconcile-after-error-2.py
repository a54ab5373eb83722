# Exit 0: after an error, the bank's record decides what is reported
import logging
import bank

log = logging.getLogger("payments")


def pay(order):
    try:
        bank.charge(order, key=f"order/{order}")
    except Exception as error:
        log.warning("outcome of order %s is unknown: %s", order, error)
        return bank.is_paid(order)
    return True
