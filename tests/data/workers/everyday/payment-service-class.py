# Exit 0: the service derives its key from the order alone.
import bank


class PaymentService:
    def __init__(self, provider, namespace):
        self.provider = provider
        self.namespace = namespace

    def key_for(self, order):
        return f"{self.namespace}:{order}"

    def settle(self, order):
        self.provider.charge(order, key=self.key_for(order))


service = PaymentService(bank, "webshop")


def pay(order):
    service.settle(order)
