# Exit 0: a preconfigured POST with a per-order key; errors are raised.
from functools import partial
import requests

post_charge = partial(requests.post, "https://bank/charges", timeout=(3, 7))


def pay(order):
    headers = {"Idempotency-Key": f"shop-{order}"}
    response = post_charge(json={"order": order}, headers=headers)
    response.raise_for_status()
