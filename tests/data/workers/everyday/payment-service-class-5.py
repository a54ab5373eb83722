# Exit 0: the service derives its key from the order alone and lets errors through.
import bank
import redis


class PaymentService:
    def __init__(self, client, namespace):
        self.client = client
        self.namespace = namespace

    def _name(self, kind, order):
        return f"{self.namespace}:{kind}:{order}"

    def settle(self, order):
        with self.client.lock(self._name("lock", order), timeout=20):
            bank.charge(order, key=self._name("charge", order))


service = PaymentService(redis.Redis(), "shop")


def pay(order):
    service.settle(order)
