# Exit 0: the service derives its key from the order alone
import logging
import bank


class PaymentService:
    def __init__(self, gateway, namespace):
        self.gateway = gateway
        self.namespace = namespace
        self.log = logging.getLogger("PaymentService")

    def key_for(self, order):
        return f"{self.namespace}:{order}"

    def settle(self, order):
        if self.gateway.is_paid(order):
            self.log.info("order %s was already settled", order)
            return
        self.gateway.charge(order, key=self.key_for(order))


service = PaymentService(bank, "checkout")


def pay(order):
    service.settle(order)
