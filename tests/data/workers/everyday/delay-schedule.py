# Exit 0: a fixed retry schedule with one key
import logging
import time
from bank import charge

SCHEDULE = (0, 1, 4)


def pay(order):
    last_error = None
    for delay in SCHEDULE:
        if delay:
            time.sleep(delay)
        try:
            charge(order, key=f"{order}-full-amount")
            break
        except Exception as error:
            last_error = error
    else:
        logging.error("giving up on order %s: %s", order, last_error)
        return False
    return True
