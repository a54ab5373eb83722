# Exit 1: a lost answer is retried without an idempotency key
import time
import requests


def pay(order):
    for attempt in range(3):
        try:
            response = requests.post("http://bank/charges", json={"order": order}, timeout=5)
            response.raise_for_status()
            return True
        except requests.RequestException:
            time.sleep(2 ** attempt)
    return False
