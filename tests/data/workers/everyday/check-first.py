# Exit 0: the look-up is a short cut and the key covers the race
import logging

import requests

def is_paid(order):
    resp = requests.get(f"http://bank/orders/{order}", timeout=3)
    resp.raise_for_status()
    return resp.json()["paid"] is True


def post_charge(order, key):
    return requests.post(
        "http://bank/charges",
        json={"order": order},
        headers={"Idempotency-Key": key},
        timeout=3,
    )

log = logging.getLogger(__name__)


def pay(order):
    try:
        if is_paid(order):
            log.debug("nothing to do for %s", order)
            return True
        post_charge(order, f"checkout-{order}").raise_for_status()
    except requests.HTTPError as exc:
        log.error("bank said %s", exc.response.status_code)
        return False
    except requests.RequestException:
        return False
    return True
