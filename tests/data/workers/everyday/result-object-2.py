# Exit 0: the result is ok only after a keyed charge has succeeded
import dataclasses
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


@dataclasses.dataclass
class Result:
    ok: bool
    reason: str = ""


def attempt(order):
    try:
        resp = post_charge(order, f"v1:{order}:charge")
    except requests.Timeout:
        return Result(False, "timeout")
    except requests.ConnectionError:
        return Result(False, "connection")
    if 200 <= resp.status_code < 300:
        return Result(True)
    return Result(False, f"http {resp.status_code}")


def pay(order):
    result = attempt(order)
    if not result.ok:
        log.warning("order %s unpaid: %s", order, result.reason)
    return result.ok
