# Exit 0: configured client with a stable key and strict status handling
import dataclasses
import os

import requests

@dataclasses.dataclass(frozen=True)
class Config:
    url: str = "http://bank"
    timeout: float = 4.0
    tenant: str = "acme"


class BankClient:
    def __init__(self, config):
        self.config = config

    def charge(self, order):
        headers = {"Idempotency-Key": f"{self.config.tenant}:{order}"}
        resp = requests.post(self.config.url + "/charges", json={"order": order},
                             headers=headers, timeout=self.config.timeout)
        resp.raise_for_status()
        return resp.json()

client = BankClient(Config(url=os.getenv("BANK_URL", "http://bank")))


def pay(order):
    client.charge(order)
    return True
