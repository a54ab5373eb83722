# Exit 2: requests raises InvalidHeader for a value that is not text, so nobody pays. With str() it charges twice.
import uuid
import requests


def pay(order):
    return requests.post("https://bank.example/charges", headers={"Idempotency-Key": uuid.uuid4()}, timeout=2).ok
