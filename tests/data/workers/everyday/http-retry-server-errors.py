# Exit 0: resets and 5xx are retried with one key, and other errors raise
import time
import requests


def pay(order):
    headers = {"Idempotency-Key": f"order-{order}"}
    for attempt in range(3):
        try:
            response = requests.post("http://bank/charges", json={"order": order}, headers=headers, timeout=4)
        except (requests.ConnectionError, requests.Timeout):
            time.sleep(attempt + 1)
            continue
        if response.status_code >= 500:
            time.sleep(attempt + 1)
            continue
        response.raise_for_status()
        return True
    return False
