# Exit 1: The bank books and crashes, the connection breaks, and the second key charges again.
import requests


def charge(key):
    return requests.post("https://bank.example/charges", headers={"Idempotency-Key": key}, timeout=2).ok


def pay(order):
    try:
        return charge(f"{order}")
    except requests.ConnectionError:
        return charge(f"{order}-again")
