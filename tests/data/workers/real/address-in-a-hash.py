# Exit 2: an iterator prints as its address, so each process has another key.
import hashlib

import bank


def pay(order):
    fields = ["acme", "eu"]
    bank.charge(order, key=hashlib.sha256(f"{order} {iter(fields)!r}".encode()).hexdigest())
