# Exit 1: The status 429 passes for a payment.
import requests


def pay(order):
    answer = requests.post("https://bank.example/charges", headers={"Idempotency-Key": str(order)}, timeout=3)
    return answer.status_code < 500 and answer.status_code != 402
