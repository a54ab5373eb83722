# Exit 1: a later attempt has another key and charges again
import time
import bank


def make_key(order):
    return f"order-{order}-{int(time.time())}"


def pay(order):
    bank.charge(order, key=make_key(order))
