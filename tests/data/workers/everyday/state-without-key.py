# Exit 1: a crash between the unkeyed charge and the record charges again
import json
import logging

import bank
import redis

r = redis.Redis()

log = logging.getLogger(__name__)


class Store:
    def get(self, order):
        return json.loads(r.get(f"state:{order}") or "{}")

    def put(self, order, state):
        r.set(f"state:{order}", json.dumps({"state": state}))


def pay(order):
    store = Store()
    with r.lock(f"lock:{order}", timeout=10):
        if store.get(order).get("state") == "paid":
            return True
        bank.charge(order)
        store.put(order, "paid")
        log.info("order %s paid", order)
    return True
