# Exit 1: The key changes with every call.
import time
import bank


def pay(order, clock=time.time):
    bank.charge(order, key=f"{order}-{clock()}")
