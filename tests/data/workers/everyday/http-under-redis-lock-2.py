# Exit 0: an expiring lock around an idempotent POST whose errors propagate.
import redis
import requests

client = redis.Redis(socket_timeout=2)
URL = "https://bank.example.com/charges"


def pay(order):
    with client.lock(f"checkout:{order}", timeout=15, blocking_timeout=3):
        response = requests.post(
            URL,
            json={"order": order},
            headers={"Idempotency-Key": f"checkout-{order}"},
            timeout=(3, 5),
        )
        response.raise_for_status()
