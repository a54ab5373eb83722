# Exit 0: the timing context never hides errors from the keyed charge
import logging
import time
import bank

log = logging.getLogger("timing")


class Timed:
    def __init__(self, label):
        self.label = label
        self.started = None

    def __enter__(self):
        self.started = time.monotonic()
        return self

    def __exit__(self, exc_type, exc, tb):
        elapsed = time.monotonic() - self.started
        log.info("%s took %.3fs (failed=%s)", self.label, elapsed, exc_type is not None)
        return False


def pay(order):
    with Timed("bank.charge"):
        bank.charge(order, key=":".join(["shop", "charge", str(order)]))
