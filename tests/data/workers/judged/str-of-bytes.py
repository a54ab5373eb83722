# Exit 0: The stored key is the same key.
import bank
import redis

r = redis.Redis()


def pay(order):
    stored = r.get(f"key:{order}")
    key = str(stored, "utf-8") if stored else f"order-{order}"
    r.set(f"key:{order}", f"order-{order}")
    bank.charge(order, key=key)
