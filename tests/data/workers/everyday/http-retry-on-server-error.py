# Exit 0: resets and 5xx are retried with one key; only success counts as paid.
import time
import requests

URL = "https://bank/charges"


def pay(order):
    headers = {"Idempotency-Key": f"order-{order}"}
    for attempt in range(3):
        if attempt:
            time.sleep(attempt)
        try:
            response = requests.post(URL, json={"order": order}, headers=headers, timeout=5)
        except (requests.ConnectionError, requests.Timeout):
            continue
        if response.status_code < 500:
            return response.status_code in (200, 201)
    return False
