# Exit 1: each call makes a new key, so a lost answer charges twice
import logging
import time
import uuid

import requests

def post_charge(order, key):
    return requests.post(
        "http://bank/charges",
        json={"order": order},
        headers={"Idempotency-Key": key},
        timeout=3,
    )

log = logging.getLogger(__name__)

MAX_TRIES = 2


def pay(order):
    key = str(uuid.uuid4())
    for n in range(MAX_TRIES):
        try:
            post_charge(order, key).raise_for_status()
            return True
        except requests.RequestException as exc:
            log.warning("try %d: %s", n, exc)
            time.sleep(2 ** n)
    return False
