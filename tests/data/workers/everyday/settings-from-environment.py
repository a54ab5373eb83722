# Exit 0: the environment only sets the address and timeout; the key is stable and errors raise.
import os

import requests

BANK_URL = os.environ.get("BANK_URL", "https://bank")
TIMEOUT = float(os.getenv("BANK_TIMEOUT", "5"))


def pay(order):
    headers = {"Idempotency-Key": f"order-{order}"}
    requests.post(f"{BANK_URL}/charges", json={"order": order}, headers=headers, timeout=TIMEOUT).raise_for_status()
