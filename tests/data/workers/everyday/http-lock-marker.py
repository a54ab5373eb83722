# Exit 0: lock, late marker and a stable HTTP key
import logging
import os
import redis
import requests

BANK_URL = os.getenv("BANK_URL", "http://bank")
LOCK_SECONDS = int(os.getenv("LOCK_SECONDS", "30"))
log = logging.getLogger("worker")
kv = redis.Redis()


def post_charge(order):
    res = requests.post(
        BANK_URL + "/charges",
        json={"order": order},
        headers={"Idempotency-Key": "store-%s" % order},
        timeout=8,
    )
    res.raise_for_status()


def pay(order):
    with kv.lock(f"pay:{order}:lock", timeout=LOCK_SECONDS):
        if kv.exists(f"pay:{order}:done"):
            log.info("duplicate request for %s", order)
            return True
        post_charge(order)
        kv.set(f"pay:{order}:done", "1")
    return True
