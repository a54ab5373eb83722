# Exit 0: a keyed HTTP charge, with every error status raised.
import os
import requests

BANK_URL = os.environ.get("BANK_URL", "https://bank")
TIMEOUT = float(os.getenv("BANK_TIMEOUT", "5"))


def pay(order):
    response = requests.post(
        f"{BANK_URL}/charges",
        json={"order": order},
        headers={"Idempotency-Key": f"order-{order}"},
        timeout=TIMEOUT,
    )
    response.raise_for_status()
