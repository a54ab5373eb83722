# Exit 0: the receipt is stored after the keyed charge
import json
import bank
import redis

store = redis.Redis(decode_responses=True)


def pay(order):
    raw = store.get(f"receipt:{order}")
    if raw and json.loads(raw)["status"] == "paid":
        return True
    bank.charge(order, key=f"receipt-{order}")
    store.set(f"receipt:{order}", json.dumps({"order": order, "status": "paid"}))
    return True
