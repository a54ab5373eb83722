# Exit 0: the repository remembers only orders whose keyed charge succeeded.
import bank
import redis


class PaymentRepository:
    def __init__(self, connection):
        self.connection = connection

    def is_settled(self, order):
        return self.connection.get(f"settled:{order}") == b"1"

    def mark_settled(self, order):
        self.connection.set(f"settled:{order}", 1)


class Processor:
    def __init__(self, repository):
        self.repository = repository

    def process(self, order):
        if not self.repository.is_settled(order):
            bank.charge(order, key=f"settle-{order}")
            self.repository.mark_settled(order)


processor = Processor(PaymentRepository(redis.Redis()))


def pay(order):
    processor.process(order)
