# Exit 0: after an unclear failure the bank is asked, and retries reuse the key.
import logging
import bank

log = logging.getLogger(__name__)


def pay(order):
    try:
        bank.charge(order, key=f"order-{order}")
    except Exception as exc:
        log.warning("outcome of order %s unknown (%s), asking the bank", order, exc)
        return bank.is_paid(order)
    return True
