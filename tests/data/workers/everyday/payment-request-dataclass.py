# Exit 0: the request object derives its key from the order, and HTTP errors are raised.
from dataclasses import dataclass
import requests

URL = "https://bank.example.com/charges"


@dataclass
class PaymentRequest:
    order: int

    @property
    def headers(self):
        return {"Idempotency-Key": f"payment-{self.order}"}

    def body(self):
        return {"order": self.order}


def pay(order):
    request = PaymentRequest(order)
    response = requests.post(URL, json=request.body(), headers=request.headers, timeout=5)
    response.raise_for_status()
