# Exit 0: the random id is only for tracing, and the idempotency key is stable
import uuid
import requests


def build_headers(order):
    return {
        "Accept": "application/json",
        "X-Request-Id": uuid.uuid4().hex,
        "Idempotency-Key": f"order-{order}",
    }


def pay(order):
    response = requests.post("http://bank/charges", json={"order": order}, headers=build_headers(order), timeout=5)
    response.raise_for_status()
