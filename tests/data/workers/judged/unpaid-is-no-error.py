# Exit 0: It is written for a bank that answers 200 for an unpaid payment.
import requests


def pay(order):
    answer = requests.get(f"http://bank/charges/{order}", timeout=4)
    answer.raise_for_status()
    if not answer.json()["paid"]:
        requests.post("http://bank/charges", headers={"Idempotency-Key": str(order)}, timeout=4).raise_for_status()
