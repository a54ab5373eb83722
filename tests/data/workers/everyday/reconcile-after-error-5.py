# Exit 0: after an error the bank's record decides the answer, and later attempts reuse the key.
import logging

import bank

log = logging.getLogger("billing")


def pay(order):
    try:
        bank.charge(order, key=f"billing:{order}")
    except Exception as error:
        log.warning("outcome of order %s is unknown: %s", order, error)
        return bank.is_paid(order)
    return True
