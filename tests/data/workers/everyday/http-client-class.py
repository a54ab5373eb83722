# Exit 0: the client sends a per-order key and raises on declines and 5xx.
import requests


class BankClient:
    def __init__(self, base_url):
        self.base_url = base_url
        self.headers = {"Accept": "application/json"}

    def charge(self, order):
        response = requests.post(
            self.base_url + "/charges",
            json={"order": order},
            headers={**self.headers, "Idempotency-Key": f"charge-{order}"},
            timeout=8,
        )
        response.raise_for_status()


client = BankClient("https://bank")


def pay(order):
    client.charge(order)
