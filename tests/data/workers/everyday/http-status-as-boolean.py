# Exit 0: the key is stable, and only 200 or 201 counts as paid.
import requests

SUCCESS = (200, 201)


def pay(order):
    headers = {"Idempotency-Key": "payment-{}".format(order)}
    try:
        response = requests.post("https://bank/charges", json={"order": order}, headers=headers, timeout=5)
    except requests.RequestException:
        return False
    return response.status_code in SUCCESS
