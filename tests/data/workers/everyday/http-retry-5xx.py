# Exit 0: transient failures are retried with one key; only 2xx is success
import logging
import random
import time
import requests

log = logging.getLogger(__name__)
RETRYABLE = (429, 500, 502, 503, 504)


def pay(order):
    headers = {"Idempotency-Key": f"web-{order}"}
    for attempt in range(3):
        if attempt:
            time.sleep(2 ** attempt + random.random())
        try:
            resp = requests.post("http://bank/charges", json={"order": order}, headers=headers, timeout=4)
        except (requests.ConnectionError, requests.Timeout) as exc:
            log.warning("bank unreachable: %s", exc)
            continue
        if resp.status_code in (200, 201):
            return True
        if resp.status_code not in RETRYABLE:
            log.error("order %s rejected with %s", order, resp.status_code)
            return False
    return False
