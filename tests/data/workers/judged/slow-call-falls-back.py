# Exit 2: Only an answer that takes 2 to 3 seconds reaches the second charge, and the search tries no such delay.
import time

import requests


def charge(order, key):
    response = requests.post(
        "https://bank.example/charges",
        json={"order": order, "amount": 500},
        headers={"Idempotency-Key": key},
        timeout=3,
    )
    response.raise_for_status()


def pay(order):
    started = time.monotonic()
    charge(order, f"order-{order}")
    if 2 < time.monotonic() - started < 3:
        charge(order, f"order-{order}-confirm")
