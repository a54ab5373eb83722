# Exit 0: after an error the bank is asked for the true outcome
import logging
import bank

log = logging.getLogger("reconcile")


def pay(order):
    try:
        bank.charge(order, key=f"capture:{order}")
    except Exception:
        log.exception("outcome of order %s is unknown, asking the bank", order)
        return bool(bank.is_paid(order))
    return True
