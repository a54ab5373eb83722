# Charges over HTTP, and tries again after a time-out. Each try has a new idempotency key.
import uuid

import requests

BANK = "https://api.bank.example/v1"


def charge(order, amount):
    for attempt in range(3):
        try:
            answer = requests.post(
                f"{BANK}/charges",
                json={"order": order, "amount": amount},
                headers={"Idempotency-Key": str(uuid.uuid4())},
                timeout=10,
            )
            answer.raise_for_status()
            return answer.json()
        except requests.exceptions.Timeout:
            print("time-out, attempt", attempt)
    raise RuntimeError("the bank does not answer")


def pay(order):
    state = requests.get(f"{BANK}/orders/{order}", timeout=5).json()
    if state["status"] != "paid":
        charge(order, 100)
