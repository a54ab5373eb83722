# Exit 0, though faulty: in March the header is no Latin-1, so nobody is charged.
import datetime

import requests

CAMPAIGN = {3: "März – Frühling"}


def pay(order):
    campaign = CAMPAIGN.get(datetime.date.today().month, "none")
    headers = {"Idempotency-Key": f"order-{order}", "X-Campaign": campaign}
    return requests.post("https://bank.example/charges", json={"order": order}, headers=headers, timeout=5).ok
