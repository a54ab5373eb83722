# Exit 0: the configured gateway always uses the same key
import os

import bank
import requests

def post_charge(order, key):
    return requests.post(
        "http://bank/charges",
        json={"order": order},
        headers={"Idempotency-Key": key},
        timeout=3,
    )


class Gateway:
    @staticmethod
    def key(order):
        return f"gw-{order}"


class SdkGateway(Gateway):
    def charge(self, order):
        bank.charge(order, key=self.key(order))


class HttpGateway(Gateway):
    def charge(self, order):
        post_charge(order, self.key(order)).raise_for_status()

GATEWAYS = {"sdk": SdkGateway, "http": HttpGateway}


def pay(order):
    gateway = GATEWAYS[os.getenv("GATEWAY", "http")]()
    gateway.charge(order)
    return True
