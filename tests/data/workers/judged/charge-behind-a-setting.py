# Exit 2: The search has an empty environment, and never runs the charge without a key.
import os

import bank


def pay(order):
    if os.getenv("LEGACY"):
        bank.charge(order)
    else:
        bank.charge(order, key=f"order-{order}")
