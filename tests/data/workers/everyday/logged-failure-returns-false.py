# Exit 0: the key is stable, and any failure asks the gateway to try again.
import logging
import bank

logger = logging.getLogger(__name__)


def pay(order):
    try:
        bank.charge(order, key=f"order-{order}")
    except Exception:
        logger.exception("Could not charge order %s", order)
        return False
    else:
        logger.info("Charged order %s", order)
        return True
