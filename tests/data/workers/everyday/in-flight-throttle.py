# Exit 0: the in-flight marker expires and never means paid; the charge is keyed.
import bank
import redis

client = redis.Redis()
COOL_DOWN = 8


def pay(order):
    if bank.is_paid(order):
        return True
    if not client.set(f"inflight:{order}", 1, nx=True, ex=COOL_DOWN):
        return False
    bank.charge(order, key=f"order-{order}")
    return True
