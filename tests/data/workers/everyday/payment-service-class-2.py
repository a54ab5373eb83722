# Exit 0: the service derives its key from the order alone
import bank


class PaymentService:
    def __init__(self, gateway, namespace):
        self.gateway = gateway
        self.namespace = namespace

    def settle(self, order):
        if self.gateway.is_paid(order):
            return
        self.gateway.charge(order, key=f"{self.namespace}:{order}")


service = PaymentService(bank, "checkout")


def pay(order):
    service.settle(order)
