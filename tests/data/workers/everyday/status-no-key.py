# Exit 1: a crash between the unkeyed charge and the status write charges twice
import bank
import redis


class Payments:
    def __init__(self):
        self.db = redis.Redis(decode_responses=True)

    def settle(self, order):
        with self.db.lock(f"lock:{order}", timeout=30):
            if self.db.get(f"order:{order}:status") != "paid":
                bank.charge(order)
                self.db.set(f"order:{order}:status", "paid")


payments = Payments()


def pay(order):
    payments.settle(order)
