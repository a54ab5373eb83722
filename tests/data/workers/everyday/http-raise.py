# Exit 0: stable Idempotency-Key and every error status raises
import requests

BANK_URL = "http://bank"


def pay(order):
    response = requests.post(
        f"{BANK_URL}/charges",
        json={"order": order},
        headers={"Idempotency-Key": f"order-{order}"},
        timeout=5,
    )
    response.raise_for_status()
