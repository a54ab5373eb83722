# Exit 2: each order adds a hook that waits, so the gateway gives up on the late ones.
import time

import requests

session = requests.Session()


def pay(order):
    session.hooks["response"].append(lambda answer, **options: time.sleep(0.1))
    headers = {"Idempotency-Key": f"order-{order}"}
    session.post("https://bank/charges", json={"order": order}, headers=headers, timeout=5).raise_for_status()
