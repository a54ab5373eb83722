# Exit 0: the client raises on every HTTP error and sends one key per order.
import requests


class BankClient:
    def __init__(self, base_url, timeout=5):
        self.base_url = base_url
        self.timeout = timeout

    def _post(self, path, body, key):
        response = requests.post(
            self.base_url + path, json=body, headers={"Idempotency-Key": key}, timeout=self.timeout
        )
        response.raise_for_status()
        return response

    def charge(self, order):
        self._post("/charges", {"order": order}, f"charge-{order}")


client = BankClient("https://bank")


def pay(order):
    client.charge(order)
