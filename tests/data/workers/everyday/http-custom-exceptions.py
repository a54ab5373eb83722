# Exit 0: declines and outages become exceptions, and the key is the same on each try.
import requests

URL = "https://bank.example.com/charges"


class PaymentError(Exception):
    pass


class Declined(PaymentError):
    pass


def pay(order):
    headers = {"Idempotency-Key": f"order-{order}"}
    try:
        response = requests.post(URL, json={"order": order}, headers=headers, timeout=5)
    except requests.RequestException as exc:
        raise PaymentError(f"bank unreachable for order {order}") from exc
    if response.status_code == 402:
        raise Declined(f"order {order} was declined")
    if response.status_code not in (200, 201):
        raise PaymentError(f"unexpected status {response.status_code}")
    return True
