# Exit 0: keyed retries stop at a monotonic deadline and then report "not paid".
import time
import bank

BUDGET_SECONDS = 8


def pay(order):
    deadline = time.monotonic() + BUDGET_SECONDS
    while time.monotonic() < deadline:
        try:
            bank.charge(order, key=f"order-{order}")
            return True
        except OSError:
            time.sleep(1)
    return False
