# Exit 2: it is safe, and only repeated random values make it charge without a key.
import uuid

import bank


def pay(order):
    spans = {uuid.uuid4().hex: n for n in range(100)}
    bank.charge(order, key=f"order-{order}" if len(spans) == 100 else None)
