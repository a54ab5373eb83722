# Exit 1: Two workers have two keys.
import os
import bank


def pay(order):
    bank.charge(order, key=f"{order}-{os.getpid()}")
