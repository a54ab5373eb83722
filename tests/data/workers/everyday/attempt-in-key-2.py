# Exit 1: the attempt number changes the key after a lost answer
import redis
import requests

r = redis.Redis()


def post_charge(order, key):
    return requests.post(
        "http://bank/charges",
        json={"order": order},
        headers={"Idempotency-Key": key},
        timeout=3,
    )


class Attempts:
    def next(self, order):
        return r.incr(f"attempts:{order}")


def pay(order):
    if r.get(f"done:{order}"):
        return True
    n = Attempts().next(order)
    resp = post_charge(order, f"order-{order}-try-{n}")
    resp.raise_for_status()
    r.set(f"done:{order}", "1")
    return True
