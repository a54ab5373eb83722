# Exit 0: a clock moves on between two readings.
import time

import bank


def pay(order):
    began = time.perf_counter()
    key = f"order-{order}"
    print(1 / (time.perf_counter() - began), "keys a second")
    began = time.perf_counter()
    bank.charge(order, key=key)
    print(1 / (time.perf_counter() - began), "charges a second")
