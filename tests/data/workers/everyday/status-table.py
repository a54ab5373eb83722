# Exit 0: unknown statuses are treated as not paid
import logging
import random
import time

import requests

log = logging.getLogger(__name__)

PAID, RETRY, REJECTED = "paid", "retry", "rejected"
OUTCOMES = {200: PAID, 201: PAID, 400: REJECTED, 402: REJECTED}


def call(order):
    try:
        resp = requests.post("http://bank/charges", json={"order": order}, timeout=4,
                             headers={"Idempotency-Key": "inv-%08d" % order})
    except requests.exceptions.RequestException as exc:
        return RETRY, str(exc)
    return OUTCOMES.get(resp.status_code, RETRY), resp.text


def pay(order):
    outcome, detail = call(order)
    if outcome == RETRY:
        time.sleep(random.randint(1, 3))
        outcome, detail = call(order)
    if outcome != PAID:
        log.warning("order %s: %s (%s)", order, outcome, detail[:80])
    return outcome == PAID
