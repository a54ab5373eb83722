# Exit 0: the retries are bounded, keep the key, and raise the last error.
import time
import requests


def post_charge(order, retries_left):
    headers = {"Idempotency-Key": f"order-{order}"}
    try:
        response = requests.post("https://bank/charges", json={"order": order}, headers=headers, timeout=4)
        response.raise_for_status()
    except requests.RequestException:
        if retries_left == 0:
            raise
        time.sleep(1)
        post_charge(order, retries_left - 1)


def pay(order):
    post_charge(order, retries_left=2)
