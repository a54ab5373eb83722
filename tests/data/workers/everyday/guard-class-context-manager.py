# Exit 0: the guard lets errors through, and the charge is keyed
import bank
import redis

client = redis.Redis()


class OrderGuard:
    def __init__(self, order):
        self.lock = client.lock(f"guard:{order}", timeout=15)

    def __enter__(self):
        self.lock.acquire()
        return self

    def __exit__(self, exc_type, exc, traceback):
        self.lock.release()
        return False


def pay(order):
    with OrderGuard(order):
        bank.charge(order, key=f"order-{order}")
