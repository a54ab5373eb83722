# Exit 0: the random trace id is kept apart from the stable key
import logging
import uuid

import requests

log = logging.getLogger(__name__)

HEADERS = {"Accept": "application/json", "User-Agent": "billing/2.3"}


def headers_for(order, trace):
    headers = dict(HEADERS)
    headers["X-Request-Id"] = trace
    headers["Idempotency-Key"] = f"billing-{order}"
    return headers


def pay(order):
    trace = str(uuid.uuid4())
    log.info("[%s] paying %s", trace, order)
    resp = requests.post("http://bank/charges", json={"order": order},
                         headers=headers_for(order, trace), timeout=5)
    if not resp.ok:
        log.error("[%s] status %s", trace, resp.status_code)
        return False
    return True
