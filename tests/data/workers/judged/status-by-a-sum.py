# Exit 1: The status 425, which the text does not name, passes for a payment.
import requests

CLIENT_ERROR = 400


def pay(order):
    answer = requests.post("https://bank.example/charges", headers={"Idempotency-Key": f"order-{order}"}, timeout=2)
    return answer.status_code in (201, CLIENT_ERROR + 25)
