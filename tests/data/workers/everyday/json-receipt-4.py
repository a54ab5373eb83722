# Exit 0: a receipt exists only after the keyed charge has gone through.
import json
import bank
import redis

store = redis.Redis(decode_responses=True)


def load_receipt(order):
    raw = store.get(f"receipt:{order}")
    return json.loads(raw) if raw else None


def pay(order):
    receipt = load_receipt(order)
    if receipt and receipt["status"] == "paid":
        return True
    key = f"order-{order}"
    bank.charge(order, key=key)
    store.set(f"receipt:{order}", json.dumps({"order": order, "key": key, "status": "paid"}))
    return True
