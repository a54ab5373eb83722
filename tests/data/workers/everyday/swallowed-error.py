# Exit 1: a failed charge is logged and then reported as success
import logging
import bank

log = logging.getLogger("payments")


def pay(order):
    try:
        bank.charge(order, key=f"order-{order}")
    except Exception:
        log.exception("could not charge order %s", order)
