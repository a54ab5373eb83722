# Exit 2: each order keeps a file open, until the process may open no more.
import os

import bank

LOGS = []


def pay(order):
    LOGS.append(open(os.devnull, "w"))
    bank.charge(order, key=f"order-{order}")
