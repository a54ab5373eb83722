# Exit 0: the cool-down expires and only delays a keyed charge
import logging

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

log = logging.getLogger(__name__)

COOLDOWN = 3


def pay(order):
    if r.exists("bank:cooldown"):
        log.info("bank is cooling down")
        return False
    try:
        resp = post_charge(order, f"cb-{order}")
    except requests.RequestException:
        r.set("bank:cooldown", "1", ex=COOLDOWN)
        return False
    if resp.status_code >= 500:
        r.set("bank:cooldown", "1", ex=COOLDOWN)
    return resp.status_code in (200, 201)
