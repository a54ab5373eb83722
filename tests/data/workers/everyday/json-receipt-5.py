# Exit 0: a receipt is stored only after the keyed charge.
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
    bank.charge(order, key=f"order-{order}")
    store.set(f"receipt:{order}", json.dumps({"order": order, "status": "paid"}))
