# Exit 1: Each try has another key, so one lost answer charges twice.
import requests


def pay(order):
    for attempt in range(3):
        try:
            headers = {"Idempotency-Key": f"{order}-{attempt}"}
            return requests.post("https://bank.example/charges", headers=headers, timeout=2).ok
        except (requests.exceptions.ConnectTimeout, requests.exceptions.ReadTimeout):
            continue
    return False
