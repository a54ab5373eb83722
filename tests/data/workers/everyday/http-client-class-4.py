# Exit 0: the client always sends the order's key and checks the status.
import requests


class BankClient:
    def __init__(self, base_url):
        self.base_url = base_url
        self.headers = {"Accept": "application/json"}

    def charge(self, order):
        headers = {**self.headers, "Idempotency-Key": f"charge-{order}"}
        reply = requests.post(f"{self.base_url}/charges", json={"order": order}, headers=headers, timeout=5)
        reply.raise_for_status()


client = BankClient("https://bank.example")


def pay(order):
    client.charge(order)
