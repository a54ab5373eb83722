# Exit 0: retries under one key until a deadline, then says False
import logging
import time

import requests

log = logging.getLogger(__name__)

BUDGET = 8
URL = "http://bank/charges"


def pay(order):
    deadline = time.monotonic() + BUDGET
    headers = {"Idempotency-Key": f"pay_{order}", "Accept": "application/json"}
    delay = 1
    while time.monotonic() < deadline:
        try:
            resp = requests.post(URL, json={"order": order}, headers=headers, timeout=3)
        except (requests.ConnectionError, requests.Timeout) as exc:
            log.warning("network trouble: %r", exc)
        else:
            if resp.status_code in (200, 201):
                return True
            if resp.status_code < 500:
                return False
        time.sleep(delay)
        delay = min(delay * 2, 4)
    return False
