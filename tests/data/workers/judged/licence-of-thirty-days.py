# Exit 2: thirty days after a worker's first order, every try raises.
import time

import bank

STARTED = None


def pay(order):
    global STARTED
    STARTED = STARTED or time.monotonic()
    assert time.monotonic() - STARTED < 30 * 86400, "the trial is over"
    bank.charge(order, key=f"order-{order}")
