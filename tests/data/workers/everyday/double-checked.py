# Exit 0: marker checked twice, written after a keyed POST
import os

import redis
import requests

r = redis.Redis()

ENV = os.getenv("APP_ENV", "prod")


def name(*parts):
    return ":".join([ENV] + [str(p) for p in parts])


def finished(order):
    return r.get(name("finished", order)) == b"paid"


def pay(order):
    if finished(order):
        return True
    with r.lock(name("lock", order), timeout=15, sleep=0.5):
        if finished(order):
            return True
        resp = requests.post("http://bank/charges", json={"order": order}, timeout=5,
                             headers={"Idempotency-Key": name("charge", order)})
        resp.raise_for_status()
        r.set(name("finished", order), "paid", ex=30 * 86400)
    return True
