# Exit 0: the throttle expires, answers "not yet", and the charge is keyed.
import bank
import redis

client = redis.Redis()
COOLDOWN_SECONDS = 5


def pay(order):
    if not client.set(f"cooldown:{order}", 1, nx=True, ex=COOLDOWN_SECONDS):
        return False
    bank.charge(order, key=f"order-{order}")
    return True
