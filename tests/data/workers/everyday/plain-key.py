# Exit 0: one stable key per order; errors propagate
import logging
import bank

log = logging.getLogger(__name__)


def pay(order):
    """Charge an order. Safe to call repeatedly."""
    log.info("charging order %s", order)
    bank.charge(order, key=f"order-{order}")
    log.info("order %s is paid", order)
