# Exit 1: each call makes a new key, so a retry after a lost answer charges again.
import uuid
import requests

URL = "https://bank.example.com/charges"


def pay(order):
    headers = {"Idempotency-Key": str(uuid.uuid4())}
    response = requests.post(URL, json={"order": order}, headers=headers, timeout=5)
    response.raise_for_status()
    return True
