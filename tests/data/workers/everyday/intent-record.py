# Exit 0: a lost intent is recreated with the same key
import json

import redis
import requests

r = redis.Redis()


def post_charge(order, key):
    return requests.post(
        "http://bank/charges",
        json={"order": order},
        headers={"Idempotency-Key": key},
        timeout=3,
    )


def intent_for(order):
    name = f"intent:{order}"
    raw = r.get(name)
    if raw:
        return json.loads(raw)
    intent = {"key": f"pi_{order}", "captured": False}
    r.set(name, json.dumps(intent), nx=True)
    return intent


def pay(order):
    intent = intent_for(order)
    if not intent["captured"]:
        if post_charge(order, intent["key"]).status_code not in (200, 201):
            return False
        intent["captured"] = True
        r.set(f"intent:{order}", json.dumps(intent))
    return True
