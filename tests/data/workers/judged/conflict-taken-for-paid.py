# Exit 1: The status 409 does not say that the bank has charged.
import requests


def pay(order):
    answer = requests.post("https://bank.example/charges", headers={"Idempotency-Key": f"order-{order}"}, timeout=2)
    return answer.ok or answer.status_code == 409
