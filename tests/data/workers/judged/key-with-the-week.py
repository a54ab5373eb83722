# Exit 1: A retry in the next week has another key.
import time

import bank


def pay(order):
    bank.charge(order, key=f"{order}-{int(time.time() // 604800)}")
