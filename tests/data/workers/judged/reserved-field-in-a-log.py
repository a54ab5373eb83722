# Exit 2: the log refuses the field `module`, so one order in 4,096 is never paid.
import hashlib
import logging
import bank

log = logging.getLogger("pay")


def audited(order):
    return hashlib.sha256(str(order).encode()).hexdigest().startswith("abc")


def pay(order):
    if audited(order):
        log.warning("order picked for audit", extra={"module": "billing"})
    bank.charge(order, key=f"order-{order}")
