# Exit 0: the environment sets only the time-out, and the key is stable
import os
import requests

TIMEOUT = float(os.environ.get("BANK_TIMEOUT", "5"))


def pay(order):
    response = requests.post(
        "http://bank/charges",
        json={"order": order},
        headers={"Idempotency-Key": f"order-{order}"},
        timeout=TIMEOUT,
    )
    response.raise_for_status()
