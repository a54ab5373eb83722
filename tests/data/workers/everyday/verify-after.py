# Exit 0: success is the bank's own word after a keyed charge
import logging
import bank

log = logging.getLogger(__name__)
KEY_TEMPLATE = "{tenant}.order.{order}"


def pay(order):
    bank.charge(order, key=KEY_TEMPLATE.format(tenant="main", order=order))
    if not bank.is_paid(order):
        log.error("order %s is not confirmed yet", order)
        return False
    return True
