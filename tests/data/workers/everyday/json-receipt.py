# Exit 0: a receipt is stored only after the keyed charge
import json
import bank
import redis

receipts = redis.Redis(decode_responses=True)


def pay(order):
    stored = receipts.get(f"receipt:{order}")
    if stored is not None:
        return json.loads(stored)
    reference = f"shop-{order}"
    bank.charge(order, key=reference)
    receipt = {"order": order, "reference": reference, "status": "paid"}
    receipts.setex(f"receipt:{order}", 3600, json.dumps(receipt))
    return receipt
