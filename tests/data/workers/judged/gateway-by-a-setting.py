# Exit 0: Both gateways send the same key, and the search tries both.
import os

import bank
import requests


def by_sdk(order, key):
    bank.charge(order, key=key)


def by_http(order, key):
    requests.post("http://psp.example/charges", headers={"Idempotency-Key": key}, timeout=3).raise_for_status()


GATEWAYS = {"sdk": by_sdk, "http": by_http}


def pay(order):
    GATEWAYS[os.getenv("GATEWAY", "http")](order, f"order-{order}")
