# Exit 0: failures are logged and raised again; the charge is keyed by the order.
import logging

import bank

logging.basicConfig(level=logging.INFO)
logger = logging.getLogger(__name__)


def pay(order):
    logger.info("charging order %s", order)
    try:
        bank.charge(order, key="order-%s" % order)
    except Exception:
        logger.exception("could not charge order %s", order)
        raise
    logger.info("order %s is paid", order)
