# Exit 2: A set of strings has another order in another process, and so has the key.
import hashlib

import bank

KEY_FIELDS = {"order", "currency", "merchant", "amount"}


def pay(order):
    payment = {"order": order, "currency": "eur", "merchant": "shop", "amount": 500}
    text = "|".join(str(payment[name]) for name in KEY_FIELDS)
    bank.charge(order, key=hashlib.sha256(text.encode()).hexdigest())
