# Exit 0: timing and validation wrap a keyed request
import contextlib
import logging
import time

import requests

log = logging.getLogger(__name__)


def post_charge(order, key):
    return requests.post(
        "http://bank/charges",
        json={"order": order},
        headers={"Idempotency-Key": key},
        timeout=3,
    )


@contextlib.contextmanager
def timed(label):
    t0 = time.time()
    try:
        yield
    finally:
        log.info("%s: %d ms", label, int((time.time() - t0) * 1000))


def validate(order):
    if not isinstance(order, (int, str)):
        raise TypeError("order must be a number or a string")


def pay(order):
    validate(order)
    with timed("bank.charge"):
        post_charge(order, f"urn:shop:order:{order}").raise_for_status()
