# Exit 0: failed states are informative and do not block a retry
import json

import bank
import redis


class Store:
    def __init__(self):
        self.db = redis.Redis(decode_responses=True)

    def status(self, order):
        return json.loads(self.db.get(f"st:{order}") or "{}").get("status")

    def put(self, order, status, **extra):
        self.db.set(f"st:{order}", json.dumps({"status": status, **extra}), ex=86400)

store = Store()


def pay(order):
    if store.status(order) == "succeeded":
        return True
    try:
        bank.charge(order, key=f"pi_{order}")
    except Exception as exc:
        store.put(order, "failed", error=str(exc))
        return False
    store.put(order, "succeeded")
    return True
