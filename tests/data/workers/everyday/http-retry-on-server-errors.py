# Exit 0: timeouts, resets and 5xx answers are retried with one key; giving up returns False.
import time

import requests


def pay(order):
    headers = {"Idempotency-Key": f"order-{order}"}
    for delay in (1, 2, 4):
        try:
            response = requests.post("https://bank/charges", json={"order": order}, headers=headers, timeout=3)
        except (requests.Timeout, requests.ConnectionError):
            time.sleep(delay)
            continue
        if response.status_code < 500:
            response.raise_for_status()
            return True
        time.sleep(delay)
    return False
