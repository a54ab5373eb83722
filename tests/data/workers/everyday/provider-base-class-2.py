# Exit 0: the base class supplies one key per order and the provider passes it on.
import bank


class Provider:
    name = "base"

    def collect(self, order):
        self.submit(order, f"{self.name}:{order}")

    def submit(self, order, key):
        raise NotImplementedError


class BankProvider(Provider):
    name = "bank"

    def submit(self, order, key):
        bank.charge(order, key=key)


PROVIDERS = {"bank": BankProvider()}


def pay(order):
    PROVIDERS["bank"].collect(order)
