# Exit 0: the header is stable, and error statuses are raised.
import requests


def pay(order):
    response = requests.post(
        "https://bank.example/charges",
        json={"order": order},
        headers={"Idempotency-Key": f"order-{order}"},
        timeout=5,
    )
    response.raise_for_status()
