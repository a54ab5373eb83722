# Exit 0: the preconfigured call always carries the order's key
from functools import partial
import requests

post_charge = partial(requests.post, "http://bank/charges", timeout=5)


def pay(order):
    response = post_charge(json={"order": order}, headers={"Idempotency-Key": f"sale-{order}"})
    response.raise_for_status()
    return True
