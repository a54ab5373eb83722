# Exit 0: the prepared call gets a stable key, and an error status returns False.
from functools import partial

import requests

post_charge = partial(requests.post, "https://bank/charges", timeout=5)


def pay(order):
    response = post_charge(json={"order": order}, headers={"Idempotency-Key": f"shop-{order}"})
    return response.ok
