# Exit 0: the look-up is a shortcut; the charge is keyed and both answers are checked.
import requests

CHARGES = "https://bank/charges"


def already_paid(order):
    response = requests.get(f"{CHARGES}/{order}", timeout=5)
    response.raise_for_status()
    return response.json()["paid"]


def pay(order):
    if already_paid(order):
        return
    response = requests.post(CHARGES, json={"order": order}, headers={"Idempotency-Key": f"o-{order}"}, timeout=5)
    response.raise_for_status()
