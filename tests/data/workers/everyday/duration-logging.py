# Exit 0: the clock is only logged, and the key is stable
import logging
import time
import bank

log = logging.getLogger("metrics")


def pay(order):
    started = time.monotonic()
    try:
        bank.charge(order, key=f"order-{order}")
    finally:
        log.info("charge of %s took %.3f s", order, time.monotonic() - started)
