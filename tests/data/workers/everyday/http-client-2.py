# Exit 0: status lookup followed by a keyed POST
import os

import requests


class BankClient:
    def __init__(self, base, timeout=4):
        self.base = base.rstrip("/")
        self.timeout = timeout

    def paid(self, order):
        resp = requests.get(f"{self.base}/charges/{order}", timeout=self.timeout)
        resp.raise_for_status()
        return resp.json()["paid"]

    def charge(self, order):
        resp = requests.post(self.base + "/charges", json={"order": order},
                             headers={"Idempotency-Key": f"acme-{order}"}, timeout=self.timeout)
        resp.raise_for_status()

api = BankClient(os.getenv("BANK_URL", "http://bank/"))


def pay(order):
    if not api.paid(order):
        api.charge(order)
    return True
