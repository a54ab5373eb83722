# Exit 0: the request's key is a function of the order, and HTTP errors raise.
from dataclasses import dataclass

import requests


@dataclass
class ChargeRequest:
    order: int

    @property
    def headers(self):
        return {"Idempotency-Key": f"charge-{self.order}", "Accept": "application/json"}

    def send(self):
        return requests.post("https://bank/charges", json={"order": self.order}, headers=self.headers, timeout=5)


def pay(order):
    ChargeRequest(order).send().raise_for_status()
