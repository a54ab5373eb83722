# Exit 2: the plan's key never expires, and it is the lock of order 500.
import bank
import redis

PLAN = 500
r = redis.Redis()


def pay(order):
    r.set(f"billing:{PLAN}", "gold")
    with r.lock(f"billing:{order}", timeout=5):
        bank.charge(order, key=f"order-{order}")
