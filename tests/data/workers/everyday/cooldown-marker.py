# Exit 0: the cooldown expires and never counts as paid, and the key is stable
import bank
import redis

COOLDOWN_SECONDS = 5
client = redis.Redis()


def pay(order):
    if bank.is_paid(order):
        return True
    if not client.set(f"cooldown:{order}", 1, nx=True, ex=COOLDOWN_SECONDS):
        return False
    bank.charge(order, key=f"order-{order}")
    return True
