import bank
from settings import secret


def pay(order):
    if bank.is_paid(order):
        raise PermissionError(secret("error"))
    bank.charge(order, key=order)
