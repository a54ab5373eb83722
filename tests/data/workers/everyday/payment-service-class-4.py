# Exit 0: the service derives its key from the order alone.
import bank


class PaymentService:
    def __init__(self, gateway, namespace):
        self.gateway = gateway
        self.namespace = namespace

    def settle(self, order):
        self.gateway.charge(order, key="{}:{}".format(self.namespace, order))


service = PaymentService(bank, "shop")


def pay(order):
    service.settle(order)
