# Exit 0: the lookup is only a shortcut; the key guards the charge.
import requests

CHARGES = "https://bank.example/charges"


def already_paid(order):
    response = requests.get(f"{CHARGES}/{order}", timeout=5)
    if response.status_code == 404:
        return False
    response.raise_for_status()
    return response.json()["paid"]


def pay(order):
    if not already_paid(order):
        headers = {"Idempotency-Key": f"order-{order}"}
        requests.post(CHARGES, json={"order": order}, headers=headers, timeout=5).raise_for_status()
