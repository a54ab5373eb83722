# Exit 1: a crash between the unkeyed charge and the marker makes the retry charge again.
import bank
import redis


class Payments:
    def __init__(self):
        self.store = redis.Redis()

    def process(self, order):
        if self.store.exists(f"paid:{order}"):
            return
        bank.charge(order)
        self.store.set(f"paid:{order}", 1)


def pay(order):
    Payments().process(order)
