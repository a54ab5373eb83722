# The Lock of redis-py, as its documentation shows it.
import time

import bank
import redis

client = redis.Redis()


def pay(order):
    with client.lock(f"lock:order:{order}", timeout=30):
        if not bank.is_paid(order):
            time.sleep(2)  # fraud check
            bank.charge(order)
