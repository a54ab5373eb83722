# Exit 0: the lock and the check only save work; the order's key prevents a second charge.
import bank
import redis

client = redis.Redis()


def pay(order):
    with client.lock(f"lock:order:{order}", timeout=30):
        if not bank.is_paid(order):
            bank.charge(order, key=f"charge:{order}")
