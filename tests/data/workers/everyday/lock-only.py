# Exit 1: a pause beyond the lease lets two workers charge without a key
import bank
import redis

r = redis.Redis()


def pay(order):
    with r.lock(f"payment-lock:{order}", timeout=20):
        if bank.is_paid(order):
            return True
        bank.charge(order)
    return True
