# Exit 0: the key stops a second charge even if the lock expires.
import bank
import redis

client = redis.Redis()


def pay(order):
    with client.lock(f"lock:order:{order}", timeout=15):
        if not bank.is_paid(order):
            bank.charge(order, key=f"charge:{order}")
