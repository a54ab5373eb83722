# Exit 0: the audit scope does not swallow errors of the keyed charge.
import logging
import bank

log = logging.getLogger("audit")


class Audit:
    def __init__(self, action):
        self.action = action

    def __enter__(self):
        log.info("begin %s", self.action)
        return self

    def __exit__(self, exc_type, exc, traceback):
        log.info("%s %s", "failed" if exc_type else "finished", self.action)
        return False


def pay(order):
    with Audit(f"charge {order}"):
        bank.charge(order, key=str(order))
