# Exit 0: only the paid state short-cuts, and pending repeats the same key
import json

import bank
import redis

r = redis.Redis()


def load(order):
    raw = r.get(f"payment:{order}")
    return json.loads(raw) if raw else {"state": "new"}


def save(order, state):
    r.set(f"payment:{order}", json.dumps({"order": order, "state": state}))


def pay(order):
    if order is None:
        raise ValueError("order is required")
    record = load(order)
    if record["state"] == "paid":
        return True
    save(order, "pending")
    bank.charge(order, key="payment-{}".format(order))
    save(order, "paid")
    return True
