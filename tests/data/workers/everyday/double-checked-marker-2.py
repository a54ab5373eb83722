# Exit 0: the marker is read before and inside the lock, and written after a keyed charge.
import bank
import redis

client = redis.Redis()


def is_done(order):
    return client.exists(f"done:{order}") == 1


def pay(order):
    if is_done(order):
        return True
    with client.lock(f"lock:{order}", timeout=15, blocking_timeout=2):
        if not is_done(order):
            bank.charge(order, key=f"order-{order}")
            client.set(f"done:{order}", 1)
    return True
