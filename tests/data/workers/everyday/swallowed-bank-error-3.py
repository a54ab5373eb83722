# Exit 1: a lost request is logged and then reported as paid.
import logging
import bank


def pay(order):
    try:
        bank.charge(order, key=f"order-{order}")
    except Exception:
        logging.exception("Charge failed for %s", order)
