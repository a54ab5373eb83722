# Exit 0: the environment configures Redis only; the marker follows a keyed charge.
import os
import bank
import redis

REDIS_URL = os.environ.get("REDIS_URL", "redis://localhost:6379/0")
RECEIPT_TTL = int(os.getenv("RECEIPT_TTL", "3600"))

client = redis.from_url(REDIS_URL)


def pay(order):
    receipt = f"receipt:{order}"
    if not client.exists(receipt):
        bank.charge(order, key=f"order-{order}")
        client.setex(receipt, RECEIPT_TTL, "ok")
    return True
