# Exit 0: One key per order; names of headers have no case.
import requests


def pay(order):
    return requests.post("https://bank.example/charges", headers={"idempotency-key": f"order-{order}"}, timeout=2).ok
