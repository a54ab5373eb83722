# Exit 1: a failed Result is not False, so it is reported as paid
import dataclasses

import requests

def post_charge(order, key):
    return requests.post(
        "http://bank/charges",
        json={"order": order},
        headers={"Idempotency-Key": key},
        timeout=3,
    )


@dataclasses.dataclass
class Result:
    ok: bool
    error: str = ""


def pay(order):
    try:
        post_charge(order, f"order-{order}").raise_for_status()
    except requests.RequestException as exc:
        return Result(ok=False, error=str(exc))
    return Result(ok=True)
