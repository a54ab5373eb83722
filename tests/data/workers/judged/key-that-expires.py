# Exit 2: A random key that expires comes back as another, and only the bank's answer then prevents a second charge.
import uuid

import bank
import redis

client = redis.Redis(decode_responses=True)


def pay(order):
    fresh = uuid.uuid4().hex
    key = client.set(f"key:{order}", fresh, nx=True, get=True, ex=3600) or fresh
    if not bank.is_paid(order):
        bank.charge(order, key=key)
