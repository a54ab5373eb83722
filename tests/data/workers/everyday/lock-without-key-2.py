# Exit 1: the lock can expire, or a charge arrive late, and there is no key
import bank
import redis

client = redis.Redis()


def pay(order):
    with client.lock(f"lock:order:{order}", timeout=30):
        if not bank.is_paid(order):
            bank.charge(order)
