# Exit 0: the HTTP charge is keyed and checked, and the lock only saves work
import redis
import requests

client = redis.Redis()


def pay(order):
    with client.lock(f"billing:{order}", timeout=20):
        response = requests.post(
            "http://bank/charges",
            json={"order": order},
            headers={"Idempotency-Key": f"billing:{order}"},
            timeout=5,
        )
        response.raise_for_status()
