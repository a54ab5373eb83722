# Exit 0: the client checks every answer and sends a key per order
import requests


class BankClient:
    def __init__(self, base_url, timeout=5):
        self.base_url = base_url.rstrip("/")
        self.timeout = timeout

    def is_paid(self, order):
        response = requests.get(f"{self.base_url}/orders/{order}", timeout=self.timeout)
        response.raise_for_status()
        return response.json()["paid"]

    def charge(self, order):
        response = requests.post(
            f"{self.base_url}/charges",
            json={"order": order},
            headers={"Idempotency-Key": f"charge-{order}"},
            timeout=self.timeout,
        )
        response.raise_for_status()


client = BankClient("http://bank/")


def pay(order):
    if not client.is_paid(order):
        client.charge(order)
