# Exit 0: the context manager logs but lets errors through; the charge is keyed.
import logging
import bank

log = logging.getLogger("audit")


class Audited:
    def __init__(self, order):
        self.order = order

    def __enter__(self):
        log.info("starting order %s", self.order)
        return self

    def __exit__(self, exc_type, exc, traceback):
        if exc_type is not None:
            log.error("order %s failed: %s", self.order, exc)
        return False


def pay(order):
    with Audited(order):
        bank.charge(order, key="order-%s" % order)
