# Exit 1: The key changes with every call.
import random
import bank


def pay(order):
    bank.charge(order, key=f"{order}-{random.randint(100000, 999999)}")
