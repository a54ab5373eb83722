# Exit 0: the repository records only finished, keyed charges
import bank
import redis


class PaymentRepository:
    def __init__(self, connection):
        self._connection = connection

    def contains(self, order):
        return bool(self._connection.exists(f"payments:{order}"))

    def add(self, order):
        self._connection.set(f"payments:{order}", "captured")


payments = PaymentRepository(redis.Redis())


def pay(order):
    if not payments.contains(order):
        bank.charge(order, key=f"capture-{order}")
        payments.add(order)
