# Exit 1: after a lost answer it waits for 25 hours, and by then the bank may have forgotten the key.
import time
import bank


def pay(order):
    for _ in range(3):
        try:
            bank.charge(order, key=f"order-{order}")
            return True
        except TimeoutError:
            for _ in range(25):
                time.sleep(3600)
    return False
