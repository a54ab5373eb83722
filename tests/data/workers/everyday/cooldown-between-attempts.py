# Exit 0: the cooldown expires and returns False meanwhile; the charge is keyed.
import bank
import redis

COOLDOWN_SECONDS = 5
client = redis.Redis()


def pay(order):
    if not client.set(f"cooldown:{order}", 1, nx=True, ex=COOLDOWN_SECONDS):
        return False
    bank.charge(order, key=f"order-{order}")
    return True
