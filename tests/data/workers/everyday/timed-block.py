# Exit 0: the timer only logs and lets errors through; the charge is keyed.
import contextlib
import logging
import time
import bank

log = logging.getLogger("metrics")


@contextlib.contextmanager
def timed(label):
    started = time.monotonic()
    try:
        yield
    finally:
        log.info("%s took %.3fs", label, time.monotonic() - started)


def pay(order):
    with timed("bank.charge"):
        bank.charge(order, key=f"order-{order}")
    return True
