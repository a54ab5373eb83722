# Exit 0: a stable Idempotency-Key, and every HTTP error is raised.
import requests

CHARGES_URL = "https://bank.example.com/charges"


def pay(order):
    response = requests.post(
        CHARGES_URL,
        json={"order": order},
        headers={"Idempotency-Key": f"order-{order}"},
        timeout=5,
    )
    response.raise_for_status()
    return True
