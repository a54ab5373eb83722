# Exit 0: the request's key depends on the order alone
from dataclasses import dataclass
import bank


@dataclass
class ChargeRequest:
    order: int
    merchant: str = "bookshop"

    @property
    def key(self):
        return f"{self.merchant}:{self.order}"


def pay(order):
    request = ChargeRequest(order)
    bank.charge(request.order, key=request.key)
