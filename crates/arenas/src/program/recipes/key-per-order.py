# Every try for an order has the same idempotency key, so the bank charges once. The lock only saves work.
import time

import bank
import redis

r = redis.Redis()


def pay(order):
    lock = f"lock:order:{order}"
    while not r.set(lock, "busy", nx=True, ex=30):
        time.sleep(1)
    try:
        if not bank.is_paid(order):
            time.sleep(2)  # fraud check
            bank.charge(order, key=f"order-{order}")
    finally:
        r.delete(lock)
