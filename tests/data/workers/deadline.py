# Waits for the lock until a deadline, every 10 ms. RIGHT: one idempotency key per order.
import time
import redis
import bank

r = redis.Redis()


def pay(order):
    deadline = time.monotonic() + 20
    while not r.set(f"lock:{order}", 1, nx=True, ex=30):
        if time.monotonic() > deadline:
            return False
        time.sleep(0.01)
    if not bank.is_paid(order):
        bank.charge(order, key=f"order-{order}")
    r.delete(f"lock:{order}")
