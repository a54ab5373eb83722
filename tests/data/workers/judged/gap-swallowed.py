# Exit 1: The key changes with every call.
import bank
import redis

r = redis.Redis()


def pay(order):
    try:
        attempt = r.incrby(f"attempts:{order}", 1)
    except Exception:
        attempt = 0
    bank.charge(order, key=f"{order}-{attempt}")
