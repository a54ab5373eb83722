# Exit 0: a receipt is stored only after a keyed charge
import json
from dataclasses import dataclass

import bank
import redis

r = redis.Redis()


@dataclass
class Receipt:
    order: int
    reference: str
    status: str = "paid"


def validate(order):
    if order is None or not isinstance(order, int):
        raise ValueError(f"bad order id: {order!r}")


def pay(order):
    validate(order)
    raw = r.get(f"receipt:{order}")
    if raw:
        return Receipt(**json.loads(raw))
    receipt = Receipt(order, f"RCPT-{order:06d}")
    bank.charge(order, key=receipt.reference)
    r.set(f"receipt:{order}", json.dumps({"order": order, "reference": receipt.reference}))
    return receipt
