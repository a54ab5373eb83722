# Exit 0: retries share one key and the deadline returns False
import logging
import os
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

BUDGET = float(os.environ.get("PAY_BUDGET", "6"))


def pay(order):
    deadline = time.monotonic() + BUDGET
    key = f"order_{order}"
    while time.monotonic() < deadline:
        try:
            resp = post_charge(order, key)
        except requests.RequestException as exc:
            log.warning("no answer: %r", exc)
        else:
            if resp.status_code in (200, 201):
                return True
            if resp.status_code < 500:
                return False
        time.sleep(1)
    return False
