# Exit 2: two views of dictionaries make a set, so each process has another key.
import bank

OFFERED = {"card": 1, "sepa": 2, "wallet": 3, "ideal": 4}
ALLOWED = {"card": True, "sepa": True, "wallet": True}


def pay(order):
    methods = "+".join(OFFERED.keys() & ALLOWED.keys())
    bank.charge(order, key=f"{methods}:{order}")
