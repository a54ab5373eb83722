# Exit 0: every failure becomes a PaymentError and then False; the key is stable.
import logging

import requests

log = logging.getLogger(__name__)


class PaymentError(Exception):
    """The bank has not confirmed the payment."""


class BankUnavailable(PaymentError):
    """No answer arrived."""


def charge(order):
    try:
        response = requests.post(
            "https://bank/charges", json={"order": order}, headers={"Idempotency-Key": f"p-{order}"}, timeout=5
        )
    except requests.RequestException as error:
        raise BankUnavailable(str(error)) from error
    if response.status_code not in (200, 201):
        raise PaymentError(f"bank answered {response.status_code}")


def pay(order):
    try:
        charge(order)
    except PaymentError as error:
        log.error("order %s: %s", order, error)
        return False
    return True
