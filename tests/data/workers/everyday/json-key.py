# Exit 0: the key is canonical JSON of fixed fields
import json
import bank

SCHEMA_VERSION = 2


def idempotency_key(operation, order):
    return json.dumps({"op": operation, "order": order, "v": SCHEMA_VERSION}, sort_keys=True)


def pay(order):
    bank.charge(order, key=idempotency_key("charge", order))
    return "paid"
