# Exit 0: the lock limits contention; the header prevents a second charge.
import redis
import requests

client = redis.Redis(host="redis", port=6379, db=0)


def pay(order):
    headers = {"Idempotency-Key": f"order-{order}"}
    with client.lock(f"pay:{order}", timeout=10, blocking_timeout=2):
        reply = requests.post("https://bank.example/charges", json={"order": order}, headers=headers, timeout=5)
        reply.raise_for_status()
