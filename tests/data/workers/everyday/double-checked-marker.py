# Exit 0: the marker follows the keyed charge and is read again under the lock
import bank
import redis

client = redis.Redis()


def is_done(order):
    return client.get(f"done:{order}") is not None


def pay(order):
    if is_done(order):
        return
    with client.lock(f"lock:{order}", timeout=15):
        if is_done(order):
            return
        bank.charge(order, key=f"order-{order}")
        client.set(f"done:{order}", 1)
