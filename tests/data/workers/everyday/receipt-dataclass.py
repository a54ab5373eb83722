# Exit 0: a receipt is returned only once the bank confirms
from dataclasses import dataclass
import bank


@dataclass
class Receipt:
    order: int
    reference: str
    replayed: bool = False


def pay(order):
    reference = f"rcpt-{order}"
    if bank.is_paid(order):
        return Receipt(order, reference, replayed=True)
    bank.charge(order, key=reference)
    return Receipt(order, reference)
