# Exit 0: a receipt is stored only after the keyed charge
import dataclasses
import json

import bank
import redis

r = redis.Redis()


@dataclasses.dataclass
class Receipt:
    order: int
    reference: str

    def dumps(self):
        return json.dumps({"order": self.order, "reference": self.reference})


def pay(order):
    cached = r.get(f"receipt:{order}")
    if cached is not None:
        return Receipt(**json.loads(cached))
    receipt = Receipt(order, "INV-" + str(order).zfill(8))
    bank.charge(order, key=receipt.reference)
    r.set(f"receipt:{order}", receipt.dumps(), ex=7 * 86400)
    return receipt
