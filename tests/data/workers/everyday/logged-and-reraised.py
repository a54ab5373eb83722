# Exit 0: the key is stable, and failures are logged and raised again
import logging
import bank

logger = logging.getLogger(__name__)


def pay(order):
    logger.info("charging order %s", order)
    try:
        bank.charge(order, key=f"payment-{order}")
    except Exception:
        logger.exception("could not charge order %s", order)
        raise
    logger.info("order %s is paid", order)
