# Exit 1: Two orders that end alike share a key.
import bank


def pay(order):
    bank.charge(order, key=f"order-{order % 1000}")
