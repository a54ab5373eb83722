# Exit 1: each call makes a new key, so a repeated request charges again.
import uuid
import requests


def pay(order):
    response = requests.post(
        "https://bank/charges",
        json={"order": order},
        headers={"Idempotency-Key": str(uuid.uuid4())},
        timeout=5,
    )
    response.raise_for_status()
