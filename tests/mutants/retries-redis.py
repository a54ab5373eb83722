# Repeats a command until Redis replies. The lock is never released, so only one worker can charge.
import bank
import redis

r = redis.Redis()


def set_with_retries(key, **options):
    while True:
        try:
            return r.set(key, "1", **options)
        except redis.TimeoutError:
            pass


def pay(order):
    set_with_retries(f"seen:{order}")
    if not set_with_retries(f"lock:{order}", nx=True):
        return False
    bank.charge(order)
