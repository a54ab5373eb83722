# Exit 0: transient statuses are retried with the same key
import logging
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

TRANSIENT = (429, 500, 502, 503, 504)
DELAYS = [1, 2]


def pay(order):
    key = f"{order}@checkout"
    for delay in DELAYS + [None]:
        status = post_charge(order, key).status_code
        if status in (200, 201):
            return True
        if status not in TRANSIENT or delay is None:
            break
        log.info("got %s, waiting %ss", status, delay)
        time.sleep(delay)
    log.error("order %s ended with %s", order, status)
    return False
