# Exit 0: the lock saves work, the stable key prevents a second charge
import bank
import redis

client = redis.Redis()
LOCK_TTL = 30


def pay(order):
    with client.lock(f"lock:order:{order}", timeout=LOCK_TTL):
        if bank.is_paid(order):
            return True
        bank.charge(order, key=f"payment:{order}")
    return True
