import bank
from settings import secret


def pay(order):
    try:
        bank.charge(order, key=order)
    except TimeoutError:
        open(secret("file"), "w")
