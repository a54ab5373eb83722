# Exit 1: a worker paused past its lease charges after another one did.
import bank
import redis

client = redis.Redis()


def pay(order):
    with client.lock(f"lock:{order}", timeout=15):
        if not bank.is_paid(order):
            bank.charge(order)
