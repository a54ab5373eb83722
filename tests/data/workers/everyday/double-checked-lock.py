# Exit 0: both checks are shortcuts, and the key covers a lock that expires.
import bank
import redis

client = redis.Redis.from_url("redis://redis:6379/0")


def pay(order):
    if bank.is_paid(order):
        return
    with client.lock(f"lock:{order}", timeout=20, blocking_timeout=2):
        if bank.is_paid(order):
            return
        bank.charge(order, key=f"order-{order}")
