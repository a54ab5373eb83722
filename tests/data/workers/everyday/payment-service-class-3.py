# Exit 0: the service charges with a stable key and records the order afterwards.
import bank
import redis


class PaymentService:
    def __init__(self, store, namespace):
        self.store = store
        self.namespace = namespace

    def _name(self, order):
        return f"{self.namespace}:{order}"

    def settle(self, order):
        if self.store.exists(self._name(order)):
            return True
        bank.charge(order, key=self._name(order))
        self.store.set(self._name(order), 1)
        return True


service = PaymentService(redis.Redis(), "settled")


def pay(order):
    return service.settle(order)
