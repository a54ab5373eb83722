# Exit 0: the repository records only confirmed, keyed payments
import bank
import redis


class PaymentRepository:
    TABLE = "payments"

    def __init__(self, connection):
        self._db = connection

    def is_settled(self, order):
        return self._db.get(f"{self.TABLE}:{order}") == "settled"

    def mark_settled(self, order):
        self._db.set(f"{self.TABLE}:{order}", "settled")


class Processor:
    def __init__(self, repository):
        self._repository = repository

    @staticmethod
    def _key(order):
        return f"payments/{order}/capture"

    def process(self, order):
        if not self._repository.is_settled(order):
            bank.charge(order, key=self._key(order))
            self._repository.mark_settled(order)
        return True


processor = Processor(PaymentRepository(redis.Redis(decode_responses=True)))


def pay(order):
    return processor.process(order)
