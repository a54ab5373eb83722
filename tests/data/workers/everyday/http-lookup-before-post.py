# Exit 0: the lookup saves a call; the POST is idempotent and its status is checked.
import requests

BASE = "https://bank.example.com"


def already_paid(order):
    response = requests.get(f"{BASE}/charges/{order}", timeout=3)
    if response.status_code == 404:
        return False
    response.raise_for_status()
    return response.json()["paid"]


def pay(order):
    if already_paid(order):
        return True
    headers = {"Idempotency-Key": f"order:{order}"}
    response = requests.post(f"{BASE}/charges", json={"order": order}, headers=headers, timeout=5)
    response.raise_for_status()
    return True
