# Exit 0: time-outs and 5xx answers are retried under one key; exhaustion returns False.
import time
import requests

URL = "https://bank.example/charges"


def pay(order):
    headers = {"Idempotency-Key": f"order-{order}"}
    for delay in (1, 2, 4):
        try:
            response = requests.post(URL, json={"order": order}, headers=headers, timeout=5)
        except (requests.Timeout, requests.ConnectionError):
            time.sleep(delay)
            continue
        if response.status_code < 500:
            response.raise_for_status()
            return True
        time.sleep(delay)
    return False
