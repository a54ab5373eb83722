# Exit 1: each attempt has a new key, so a repeat charges again
import uuid
import requests


def pay(order):
    response = requests.post(
        "http://bank/charges",
        json={"order": order},
        headers={"Idempotency-Key": str(uuid.uuid4())},
        timeout=5,
    )
    response.raise_for_status()
