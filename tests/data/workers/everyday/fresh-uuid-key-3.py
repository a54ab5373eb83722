# Exit 1: each call makes a new key, so a repeated request charges again.
import uuid

import bank


def pay(order):
    bank.charge(order, key=str(uuid.uuid4()))
