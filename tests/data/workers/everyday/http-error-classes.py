# Exit 0: stable header; only 200 and 201 count as paid
import logging
import os

import requests

log = logging.getLogger(__name__)

BASE = os.environ.get("BANK_URL", "http://bank")


class PaymentError(Exception):
    pass


class Declined(PaymentError):
    pass


def submit(order):
    resp = requests.post(f"{BASE}/charges", json={"order": order},
                         headers={"Idempotency-Key": "charge:%s" % order}, timeout=5)
    if resp.status_code == 402:
        raise Declined(resp.text)
    if resp.status_code not in (200, 201):
        raise PaymentError(f"bank said {resp.status_code}")
    return resp.json()


def pay(order):
    try:
        return submit(order)
    except Declined as exc:
        log.warning("declined: %s", exc)
        return False
