# Exit 0: after an unclear answer the bank's own record decides
import logging

import requests

def post_charge(order, key):
    return requests.post(
        "http://bank/charges",
        json={"order": order},
        headers={"Idempotency-Key": key},
        timeout=3,
    )


def is_paid(order):
    resp = requests.get(f"http://bank/orders/{order}", timeout=3)
    resp.raise_for_status()
    return resp.json()["paid"] is True

log = logging.getLogger(__name__)


def pay(order):
    try:
        resp = post_charge(order, f"rc-{order}")
    except (requests.Timeout, requests.ConnectionError):
        log.warning("outcome of %s is unknown", order)
        return is_paid(order)
    if resp.status_code >= 500:
        return is_paid(order)
    return resp.status_code in (200, 201)
