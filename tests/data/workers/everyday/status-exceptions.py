# Exit 0: only 200 and 201 count as paid and the key is stable
import logging

import requests

log = logging.getLogger(__name__)


def post_charge(order, key):
    return requests.post(
        "http://bank/charges",
        json={"order": order},
        headers={"Idempotency-Key": key},
        timeout=3,
    )


class PaymentError(Exception):
    pass


class Declined(PaymentError):
    pass


class BankDown(PaymentError):
    pass


def check(resp):
    if resp.status_code == 402:
        raise Declined(resp.text)
    if resp.status_code >= 500:
        raise BankDown(resp.status_code)
    if resp.status_code not in (200, 201):
        raise PaymentError(f"unexpected status {resp.status_code}")


def pay(order):
    try:
        check(post_charge(order, f"shop-{order}"))
    except Declined:
        log.info("card declined for %s", order)
        return False
    except (BankDown, requests.Timeout):
        log.exception("bank trouble")
        return False
    return True
