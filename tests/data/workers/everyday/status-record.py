# Exit 0: only the status paid short-circuits, and it follows a keyed charge
import json
import bank
import redis

db = redis.Redis(decode_responses=True)


def save(record, status):
    db.set(record, json.dumps({"status": status}))


def pay(order):
    record = f"payment:{order}"
    if json.loads(db.get(record) or "{}").get("status") == "paid":
        return True
    save(record, "processing")
    bank.charge(order, key=record)
    save(record, "paid")
    return True
