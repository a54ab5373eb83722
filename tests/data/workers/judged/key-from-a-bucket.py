# Exit 1: One call in ten has another key.
import random

import bank


def pay(order):
    version = "v2" if 40 <= random.randrange(100) < 50 else "v1"
    bank.charge(order, key=f"{version}:{order}")
