# Exit 1: the key changes with the clock, so a later try charges again
import time
import requests


def make_key(order):
    return f"{order}-{int(time.time())}"


def pay(order):
    response = requests.post(
        "http://bank/charges", json={"order": order}, headers={"Idempotency-Key": make_key(order)}, timeout=5
    )
    response.raise_for_status()
    return True
