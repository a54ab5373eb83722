# Exit 0: HTTP failures become a domain error, and the key is stable
import requests


class PaymentFailed(Exception):
    """The bank did not confirm the charge."""


def pay(order):
    try:
        response = requests.post(
            "http://bank/charges",
            json={"order": order},
            headers={"Idempotency-Key": f"invoice-{order}"},
            timeout=8,
        )
        response.raise_for_status()
    except requests.RequestException as error:
        raise PaymentFailed(f"order {order} was not confirmed") from error
