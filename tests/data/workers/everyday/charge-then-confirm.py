# Exit 0: the charge is keyed, and "paid" is the bank's own answer.
import logging
import bank

log = logging.getLogger(__name__)


def pay(order: int) -> bool:
    bank.charge(order, key=f"invoice-{order}")
    confirmed = bank.is_paid(order)
    if not confirmed:
        log.error("order %s is not confirmed yet", order)
    return confirmed
