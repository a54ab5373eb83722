# Exit 0: one key per order. Only the module reads the clock, and only after a fault.
import bank
from leases import note_failure


def pay(order):
    try:
        bank.charge(order, key=f"order-{order}")
    except TimeoutError:
        note_failure(order)
        return False
