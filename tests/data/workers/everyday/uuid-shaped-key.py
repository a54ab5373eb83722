# Exit 0: the UUID-shaped key is a function of the order
import logging
import random
import time

import requests

log = logging.getLogger(__name__)

PREFIX = "6ba7b810-9dad-41d1-80b4"
RETRYABLE = {429, 500, 502, 503, 504}


def key_for(order):
    # the provider likes keys that look like UUIDs
    return f"{PREFIX}-{order:012x}"


def pay(order):
    for attempt in range(1, 4):
        resp = requests.post("http://bank/charges", json={"order": order},
                             headers={"Idempotency-Key": key_for(order)}, timeout=(2, 5))
        if resp.status_code in RETRYABLE:
            log.info("got %d on try %d", resp.status_code, attempt)
            time.sleep(attempt + random.random())
            continue
        resp.raise_for_status()
        return True
    return False
