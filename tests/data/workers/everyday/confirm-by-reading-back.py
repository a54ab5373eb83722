# Exit 0: paid is reported only when the bank shows the keyed charge
import requests

BANK = "http://bank"


def pay(order):
    headers = {"Idempotency-Key": f"order-{order}"}
    charge = requests.post(BANK + "/charges", json={"order": order}, headers=headers, timeout=4)
    charge.raise_for_status()
    state = requests.get(f"{BANK}/orders/{order}", timeout=4)
    state.raise_for_status()
    return state.json().get("status") == "paid"
