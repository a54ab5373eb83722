# Exit 0: the command's key is a pure function of the order.
from dataclasses import dataclass
import bank


@dataclass(frozen=True)
class ChargeCommand:
    order_id: int

    @property
    def key(self) -> str:
        return f"charge:{self.order_id}"

    def execute(self) -> None:
        bank.charge(self.order_id, key=self.key)


def pay(order: int) -> None:
    ChargeCommand(order_id=order).execute()
