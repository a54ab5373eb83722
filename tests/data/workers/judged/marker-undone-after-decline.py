# Exit 1: A crash between the marker and its removal leaves a declined order “paid”.
import redis
import requests

r = redis.Redis(socket_timeout=5)


def pay(order):
    if r.exists(f"settled:{order}"):
        return True
    resp = requests.post("https://bank.example/charges", json={"order": order, "amount": 700},
                         headers={"Idempotency-Key": f"order-{order}"}, timeout=5)
    if resp.status_code not in (200, 201, 402):
        return False
    r.set(f"settled:{order}", 1)
    if resp.status_code == 402:
        r.delete(f"settled:{order}")
        return False
    return True
