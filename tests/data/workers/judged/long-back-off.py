# Exit 0: One key per order; the gateway waits for a worker that backs off.
import time

import bank


def pay(order):
    for delay in (1, 5, 30, 300):
        try:
            bank.charge(order, key=f"order-{order}")
            return True
        except (OSError, bank.Unavailable):
            time.sleep(delay)
    return False
