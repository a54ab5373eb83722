# Exit 2: one declined card leaves the flag set, and the worker pays no order after it.
import bank


class Worker:
    busy = False


def pay(order):
    if Worker.busy:
        return False
    Worker.busy = True
    try:
        bank.charge(order, key=f"order-{order}")
    except (TimeoutError, ConnectionError, bank.Unavailable):
        Worker.busy = False
        raise
    Worker.busy = False
