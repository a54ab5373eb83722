# Exit 1: a post repeated after a time-out charges twice.
import requests


def pay(order):
    for _ in range(2):
        try:
            requests.post("https://bank.example/charges", json={"order": order}, timeout=5).raise_for_status()
            return True
        except requests.RequestException:
            continue
    return False
