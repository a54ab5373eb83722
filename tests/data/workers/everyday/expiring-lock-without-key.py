# Exit 1: a paused worker outlives its lock and charges a second time.
import bank
import redis

client = redis.Redis()


def pay(order):
    with client.lock(f"lock:order:{order}", timeout=15):
        if not bank.is_paid(order):
            bank.charge(order)
