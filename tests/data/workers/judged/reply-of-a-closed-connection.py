# Exit 0: The marker is only set after a charge with one key per order.
import bank
import redis

r = redis.Redis()


def pay(order):
    if r.get(f"done:{order}"):
        return True
    with r.lock(f"lock:{order}", timeout=30):
        bank.charge(order, key=f"order-{order}")
        r.set(f"done:{order}", 1, ex=86400)
