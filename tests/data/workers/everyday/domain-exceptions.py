# Exit 0: declines and outages become exceptions; the key never changes.
import requests


class PaymentError(Exception):
    pass


class Declined(PaymentError):
    pass


def pay(order):
    try:
        response = requests.post(
            "https://bank/charges",
            json={"order": order},
            headers={"Idempotency-Key": f"order-{order}"},
            timeout=5,
        )
    except requests.RequestException as exc:
        raise PaymentError("bank unreachable") from exc
    if response.status_code == 402:
        raise Declined(f"order {order} was declined")
    if response.status_code not in (200, 201):
        raise PaymentError(f"bank answered {response.status_code}")
