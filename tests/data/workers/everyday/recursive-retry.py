# Exit 0: recursion passes the same key down
import os
import time

import requests

MAX_RETRIES = int(os.getenv("MAX_RETRIES", "2"))


class BankUnavailable(Exception):
    def __init__(self, status):
        super().__init__(f"bank returned {status}")
        self.status = status


def post(order, key, left):
    resp = requests.post("http://bank/charges", json={"order": order},
                         headers={"Idempotency-Key": key}, timeout=5)
    if 500 <= resp.status_code < 600:
        if left == 0:
            raise BankUnavailable(resp.status_code)
        time.sleep(1)
        return post(order, key, left - 1)
    return resp.ok


def pay(order):
    return post(order, f"order_{order}_capture".upper(), MAX_RETRIES)
