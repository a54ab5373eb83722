# Exit 0: after an unclear outcome the bank is asked, and retries keep the key.
import logging
import bank

log = logging.getLogger(__name__)


def pay(order):
    try:
        bank.charge(order, key=f"order-{order}")
    except Exception:
        log.exception("outcome of order %s is unknown", order)
        return bank.is_paid(order)
    return True
