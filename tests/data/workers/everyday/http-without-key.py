# Exit 1: with no idempotency header, asking again after a lost answer charges twice.
import requests


def pay(order):
    response = requests.post("https://bank/charges", json={"order": order}, timeout=5)
    response.raise_for_status()
