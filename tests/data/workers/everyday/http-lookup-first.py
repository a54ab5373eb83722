# Exit 0: the lookup is checked for errors, and the charge carries a stable key.
import requests

BASE = "https://bank"


def is_paid(order):
    response = requests.get(f"{BASE}/orders/{order}", timeout=5)
    if response.status_code == 404:
        return False
    response.raise_for_status()
    return response.json()["paid"]


def pay(order):
    if is_paid(order):
        return
    headers = {"Idempotency-Key": f"order-{order}"}
    response = requests.post(f"{BASE}/charges", json={"order": order}, headers=headers, timeout=5)
    response.raise_for_status()
