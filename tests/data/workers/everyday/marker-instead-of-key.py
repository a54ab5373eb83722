# Exit 1: a crash between the unkeyed charge and its marker leads to a second charge.
import bank
import redis


class Billing:
    def __init__(self):
        self.db = redis.Redis()

    def collect(self, order):
        if self.db.get(f"paid:{order}"):
            return
        bank.charge(order)
        self.db.set(f"paid:{order}", 1)


def pay(order):
    Billing().collect(order)
