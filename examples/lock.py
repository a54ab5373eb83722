import bank
import redis

client = redis.Redis()


def pay(order):
    with client.lock(f"lock:order:{order}", timeout=30):
        if not bank.is_paid(order):
            bank.charge(order)
