# Exit 0: after an error only the bank's word counts as success
import logging
import time

import bank

log = logging.getLogger(__name__)


def reconcile(order):
    for wait in (1, 2):
        try:
            return bank.is_paid(order)
        except Exception as exc:
            log.warning("cannot reconcile %s: %s", order, exc)
            time.sleep(wait)
    return False


def pay(order):
    key = "-".join(("eu", "order", str(order)))
    try:
        bank.charge(order, key=key)
    except Exception as exc:
        log.warning("outcome unknown for %s: %s", order, exc)
        return reconcile(order)
    return True
