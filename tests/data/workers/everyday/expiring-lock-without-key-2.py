# Exit 1: a worker that pauses beyond the lease charges after its successor did.
import bank
import redis

client = redis.Redis()


def pay(order):
    with client.lock(f"lock:order:{order}", timeout=30):
        if bank.is_paid(order):
            return True
        bank.charge(order)
    return True
