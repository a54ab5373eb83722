# Exit 1: a later retry has another timestamp in its key and charges again.
import time
import bank


def make_key(order):
    return f"{order}-{int(time.time())}"


def pay(order):
    bank.charge(order, key=make_key(order))
    return True
