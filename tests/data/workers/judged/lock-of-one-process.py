# Exit 1: The other worker has a lock of its own.
import threading
import bank

guard = threading.Lock()


def pay(order):
    with guard:
        if not bank.is_paid(order):
            bank.charge(order)
