# Exit 0: retries with one key stop at a deadline and report failure
import time
import bank

BUDGET_SECONDS = 12
PAUSE_SECONDS = 3


def pay(order):
    deadline = time.monotonic() + BUDGET_SECONDS
    while time.monotonic() < deadline:
        try:
            bank.charge(order, key=f"purchase-{order}")
            return True
        except Exception:
            time.sleep(PAUSE_SECONDS)
    return False
