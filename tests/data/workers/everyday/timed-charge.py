# Exit 0: the clock is used only for logging; the charge is keyed by order.
import logging
import time
import bank

log = logging.getLogger("latency")


def pay(order):
    started = time.monotonic()
    try:
        bank.charge(order, key=f"order-{order}")
    finally:
        log.info("order %s took %.3f s", order, time.monotonic() - started)
