# Exit 1: the key changes with the attempt, so a lost answer leads to a second charge.
import time
import bank


def pay(order):
    for attempt in range(3):
        try:
            bank.charge(order, key=f"order-{order}-try-{attempt}")
            return True
        except Exception:
            time.sleep(1)
    return False
