# Exit 0: the client sends a per-order key with each request and raises on errors.
import requests


class BankClient:
    def __init__(self, base_url, timeout=5):
        self.base_url = base_url
        self.timeout = timeout

    def charge(self, order):
        response = requests.post(
            f"{self.base_url}/charges",
            json={"order": order},
            headers={"Accept": "application/json", "Idempotency-Key": f"charge-{order}"},
            timeout=self.timeout,
        )
        response.raise_for_status()
        return response.json()


client = BankClient("https://bank.example.com")


def pay(order):
    return client.charge(order)["status"] == "charged"
