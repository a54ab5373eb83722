# Exit 0: the lock expires after a crash, and the key covers a holder that outlives it.
import bank
import redis

client = redis.Redis(host="localhost", port=6379)
LOCK_SECONDS = 30


def pay(order):
    with client.lock(f"lock:order:{order}", timeout=LOCK_SECONDS):
        if not bank.is_paid(order):
            bank.charge(order, key=f"order:{order}")
