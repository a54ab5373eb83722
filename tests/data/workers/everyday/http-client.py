# Exit 0: the client sends a stable key and raises on errors
import os
import requests


class BankClient:
    def __init__(self, base_url, timeout=5):
        self.base_url = base_url.rstrip("/")
        self.timeout = timeout
        self.headers = {"Accept": "application/json"}

    def charge(self, order):
        headers = dict(self.headers)
        headers["Idempotency-Key"] = f"charge-{order}"
        response = requests.post(
            self.base_url + "/charges", json={"order": order}, headers=headers, timeout=self.timeout
        )
        response.raise_for_status()
        return response.json()


client = BankClient(os.environ.get("BANK_URL", "http://bank/"))


def pay(order):
    client.charge(order)
    return True
