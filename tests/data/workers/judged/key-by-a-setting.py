# Exit 2: Each value is safe alone. During a deployment, two workers send two keys.
import os

import bank


def pay(order):
    if os.getenv("KEYS") == "new":
        bank.charge(order, key=f"v2-{order}")
    else:
        bank.charge(order, key=f"order-{order}")
