# Exit 0: the token fences stale workers; the key covers a lost counter
import bank
import redis

r = redis.Redis()


def pay(order):
    with r.lock(f"lock:{order}", timeout=30):
        token = r.incr(f"fence:{order}")
        if not bank.is_paid(order):
            bank.charge(order, key=f"order:{order}", token=token)
    return True
