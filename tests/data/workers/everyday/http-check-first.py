# Exit 0: the lookup saves a call; the POST carries a stable key
import requests

API = "http://bank"
TIMEOUT = (3, 5)


def already_paid(order):
    reply = requests.get(f"{API}/orders/{order}", timeout=TIMEOUT)
    reply.raise_for_status()
    return reply.json()["paid"]


def pay(order):
    if already_paid(order):
        return True
    reply = requests.post(
        f"{API}/charges", json={"order": order}, headers={"Idempotency-Key": str(order)}, timeout=TIMEOUT
    )
    return reply.status_code in (200, 201)
