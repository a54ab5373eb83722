# Exit 0: each level of the recursion uses the same key, and the last one raises.
import time
import bank


def charge(order, retries_left):
    try:
        bank.charge(order, key=f"order-{order}")
    except Exception:
        if not retries_left:
            raise
        time.sleep(1)
        charge(order, retries_left - 1)


def pay(order):
    charge(order, retries_left=2)
