# Exit 1: after five minutes of 503 the loop ends, and pay reports success.
import time
import requests


def pay(order):
    deadline = time.monotonic() + 300
    while True:
        resp = requests.post("https://bank.example/charges", json={"order": order, "amount": 100},
                             headers={"Idempotency-Key": f"order-{order}"}, timeout=10)
        if resp.status_code < 500 or time.monotonic() > deadline:
            break
        time.sleep(15)
    if 400 <= resp.status_code < 500:
        raise RuntimeError(f"payment rejected: {resp.status_code}")
    return resp
