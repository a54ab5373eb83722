# Exit 0: recursion passes the same key on and raises at the end
import logging
import random
import time

import requests

def post_charge(order, key):
    return requests.post(
        "http://bank/charges",
        json={"order": order},
        headers={"Idempotency-Key": key},
        timeout=3,
    )

log = logging.getLogger(__name__)


class Transient(Exception):
    pass


def send(order, key, left):
    try:
        resp = post_charge(order, key)
        if resp.status_code >= 500:
            raise Transient(resp.status_code)
    except (Transient, requests.ConnectionError, requests.Timeout):
        if left == 0:
            raise
        time.sleep(1 + random.random())
        return send(order, key, left - 1)
    resp.raise_for_status()
    return True


def pay(order):
    return send(order, f"pay_{order}_v2", left=2)
