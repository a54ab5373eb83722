# Exit 1: the charge has no key. The modules are not simulated, but never used.
import sqlite3  # noqa: F401
from decimal import Decimal  # noqa: F401

import bank


def pay(order):
    bank.charge(order)
