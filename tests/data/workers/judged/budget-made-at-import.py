# Exit 2: after 30 days the time-out is negative, and every request raises.
import time

import requests


class Budget:
    def __init__(self, seconds):
        self.end = time.monotonic() + seconds

    def left(self):
        return self.end - time.monotonic()


def pay(order, budget=Budget(30 * 86400)):
    headers = {"Idempotency-Key": f"order-{order}"}
    timeout = min(5, budget.left())
    requests.post("https://bank.test/charges", json={"order": order}, headers=headers, timeout=timeout).raise_for_status()
