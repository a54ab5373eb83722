# Exit 0, though faulty: With LEGACY set, the charge has no key. Nobody knows whether it ever is.
import os

import bank


def pay(order):
    if os.getenv("LEGACY"):
        bank.charge(order)
    else:
        bank.charge(order, key=f"order-{order}")
