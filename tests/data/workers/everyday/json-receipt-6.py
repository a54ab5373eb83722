# Exit 0: a receipt is stored only after the keyed charge has succeeded.
import json

import bank
import redis

store = redis.Redis(decode_responses=True)


def load_receipt(order):
    raw = store.get(f"receipt:{order}")
    return json.loads(raw) if raw else {}


def pay(order):
    if load_receipt(order).get("status") == "paid":
        return
    key = f"order-{order}"
    bank.charge(order, key=key)
    store.set(f"receipt:{order}", json.dumps({"order": order, "key": key, "status": "paid"}))
