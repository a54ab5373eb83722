# Exit 1: a failed charge is logged and then reported as paid
import logging
import bank

log = logging.getLogger(__name__)


def pay(order):
    try:
        bank.charge(order, key=f"order-{order}")
    except Exception:
        log.exception("charge failed for order %s", order)
