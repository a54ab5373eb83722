# Exit 0: the base class builds one key per order for its provider.
import bank


class Provider:
    name = "generic"

    def submit(self, order, key):
        raise NotImplementedError

    def collect(self, order):
        self.submit(order, f"{self.name}-{order}")


class BankProvider(Provider):
    name = "bank"

    def submit(self, order, key):
        bank.charge(order, key=key)


def pay(order):
    BankProvider().collect(order)
