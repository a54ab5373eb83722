# Exit 0: the idempotency header is stable and every HTTP error raises.
import requests


def pay(order):
    response = requests.post(
        "https://bank/charges",
        json={"order": order},
        headers={"Idempotency-Key": f"order-{order}"},
        timeout=5,
    )
    response.raise_for_status()
