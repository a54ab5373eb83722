# Exit 0: only the wait is random; the key is not.
import random
import time
import bank


def backoff(attempt, cap=5):
    return min(cap, 2 ** attempt) + random.uniform(0, 0.5)


def pay(order):
    attempt = 0
    while attempt < 3:
        try:
            bank.charge(order, key=f"order-{order}")
            return True
        except Exception:
            time.sleep(backoff(attempt))
            attempt += 1
    return False
