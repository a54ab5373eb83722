# Exit 0: an expiring lock around a keyed HTTP charge whose status is checked.
import redis
import requests

CONFIG = {"url": "https://bank/charges", "timeout": 5, "lock_ttl": 15}
client = redis.Redis()


def pay(order):
    with client.lock(f"order-lock:{order}", timeout=CONFIG["lock_ttl"]):
        response = requests.post(
            CONFIG["url"],
            json={"order": order},
            headers={"Idempotency-Key": f"order-{order}"},
            timeout=CONFIG["timeout"],
        )
        response.raise_for_status()
