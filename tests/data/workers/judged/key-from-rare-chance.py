# Exit 2: One call in ten thousand has another key.
import random

import bank


def pay(order):
    version = "v2" if 0.3 < random.random() < 0.3001 else "v1"
    bank.charge(order, key=f"{version}-{order}")
