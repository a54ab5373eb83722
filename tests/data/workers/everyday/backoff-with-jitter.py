# Exit 0: only the wait is random; the key is stable and running out of tries raises.
import random
import time

import bank


def pay(order):
    last_error = None
    for attempt in range(1, 4):
        try:
            return bank.charge(order, key=f"order-{order}")
        except Exception as error:
            last_error = error
            time.sleep(attempt + random.uniform(0, 0.5))
    raise last_error
