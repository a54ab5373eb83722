# Exit 1: two workers can both see the order unpaid and both charge.
import bank


def pay(order):
    if bank.is_paid(order):
        return
    bank.charge(order)
