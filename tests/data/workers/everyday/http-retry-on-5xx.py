# Exit 0: resets and 5xx are retried with the same key; only a success reports paid.
import time
import requests

URL = "https://bank.example.com/charges"
RETRYABLE = (429, 500, 502, 503, 504)


def pay(order):
    headers = {"Idempotency-Key": f"order-{order}"}
    for attempt in range(3):
        if attempt:
            time.sleep(attempt)
        try:
            response = requests.post(URL, json={"order": order}, headers=headers, timeout=4)
        except (requests.ConnectionError, requests.Timeout):
            continue
        if response.status_code in RETRYABLE:
            continue
        return response.status_code in (200, 201)
    return False
