# Exit 0: the recursion keeps the key and raises when no tries are left.
import time

import bank


def charge(order, tries_left):
    try:
        bank.charge(order, key=f"order-{order}")
    except Exception:
        if not tries_left:
            raise
        time.sleep(1)
        charge(order, tries_left - 1)


def pay(order):
    charge(order, tries_left=2)
