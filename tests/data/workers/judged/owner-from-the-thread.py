# Exit 0: the thread's number only names the lock's owner, and the key is a UUID of the order.
import hashlib
import threading
import uuid

import bank
import redis

client = redis.Redis()


def pay(order):
    if not client.set(f"lock:{order}", threading.get_ident(), nx=True, ex=20):
        return False
    digest = hashlib.sha256(f"order-{order}".encode()).digest()
    bank.charge(order, key=str(uuid.UUID(bytes=digest[:16], version=4)))
