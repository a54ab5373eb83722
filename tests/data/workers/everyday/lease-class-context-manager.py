# Exit 0: the lease expires by itself, exceptions pass through, and the charge is keyed.
import bank
import redis

client = redis.Redis()


class Lease:
    def __init__(self, name, seconds):
        self.lock = client.lock(name, timeout=seconds)
        self.held = False

    def __enter__(self):
        self.held = self.lock.acquire(blocking=False)
        return self

    def __exit__(self, exc_type, exc, traceback):
        if self.held:
            self.lock.release()
        return False


def pay(order):
    with Lease(f"lease:{order}", 20) as lease:
        if not lease.held:
            return False
        bank.charge(order, key=f"order-{order}")
    return True
