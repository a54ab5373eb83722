# Exit 1: a retry after a lost answer charges a second time
import time
import requests


def pay(order):
    for _ in range(3):
        try:
            response = requests.post("http://bank/charges", json={"order": order}, timeout=5)
            response.raise_for_status()
            return True
        except requests.RequestException:
            time.sleep(1)
    return False
