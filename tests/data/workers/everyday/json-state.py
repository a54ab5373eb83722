# Exit 0: pending records are replayed under the same key
import json
import logging

import bank
import redis

log = logging.getLogger(__name__)
r = redis.Redis()


def load(order):
    raw = r.get(f"payment:{order}")
    return json.loads(raw) if raw else {"order": order, "state": "new"}


def save(record):
    r.set(f"payment:{record['order']}", json.dumps(record))


def pay(order):
    record = load(order)
    if record["state"] == "paid":
        return True
    record["state"] = "pending"
    save(record)
    bank.charge(order, key=":".join(["shop", "charge", str(order)]))
    record["state"] = "paid"
    save(record)
    log.info("settled %s", record)
    return True
