# Exit 0: the request's key is a pure function of the order.
from dataclasses import dataclass
import bank


@dataclass(frozen=True)
class ChargeRequest:
    order_id: int
    purpose: str = "checkout"

    @property
    def key(self) -> str:
        return f"{self.purpose}/{self.order_id}"


def pay(order: int) -> None:
    request = ChargeRequest(order)
    bank.charge(request.order_id, key=request.key)
