# Exit 0: lock trouble returns False, HTTP errors raise, and the header is stable.
import redis
import requests

SETTINGS = {"url": "https://bank/charges", "http_timeout": 5, "lock_timeout": 15}
client = redis.Redis()


def pay(order):
    try:
        with client.lock(f"charge:{order}", timeout=SETTINGS["lock_timeout"], blocking_timeout=1):
            response = requests.post(
                SETTINGS["url"],
                json={"order": order},
                headers={"Idempotency-Key": f"charge:{order}"},
                timeout=SETTINGS["http_timeout"],
            )
            response.raise_for_status()
    except redis.exceptions.LockError:
        return False
    return True
