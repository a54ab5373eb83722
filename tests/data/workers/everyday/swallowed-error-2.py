# Exit 1: a failed charge is logged and None is returned, which means paid
import functools
import logging

import requests

def post_charge(order, key):
    return requests.post(
        "http://bank/charges",
        json={"order": order},
        headers={"Idempotency-Key": key},
        timeout=3,
    )

log = logging.getLogger(__name__)


def logged(fn):
    @functools.wraps(fn)
    def wrapper(order):
        try:
            return fn(order)
        except requests.RequestException:
            log.exception("payment of %s failed", order)
    return wrapper


@logged
def pay(order):
    post_charge(order, f"order-{order}").raise_for_status()
    return True
