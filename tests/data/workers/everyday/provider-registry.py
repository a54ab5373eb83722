# Exit 0: both providers use the same stable key
import os

import bank
import requests


class Provider:
    @staticmethod
    def key(order):
        return f"merchant-17/{order}"


class Sdk(Provider):
    def charge(self, order):
        bank.charge(order, key=self.key(order))


class Rest(Provider):
    def charge(self, order):
        requests.post("http://bank/charges", json={"order": order}, timeout=5,
                      headers={"Idempotency-Key": self.key(order)}).raise_for_status()

PROVIDERS = {"sdk": Sdk, "rest": Rest}


def pay(order):
    name = os.environ.get("PROVIDER", "rest").lower()
    if name not in PROVIDERS:
        raise KeyError(name)
    PROVIDERS[name]().charge(order)
    return True
