# Compares with a word that this bank does not use.
import requests


def pay(order):
    response = requests.post("http://bank/charges", json={"order": order}, timeout=5)
    return response.json().get("status") == "succeeded"
