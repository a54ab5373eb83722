# Exit 1: the charge has no key. Only the module reads the clock, and only after a fault.
import bank
import redis
from leases import wait_for


def pay(order):
    try:
        bank.charge(order)
    except TimeoutError:
        wait_for(redis.Redis(), f"retry:{order}", 3)
        bank.charge(order)
