# Exit 0: only the waiting time is random, never the key
import random
import time
import bank


def backoff(attempt):
    return min(8, 2 ** attempt) + random.uniform(0, 0.5)


def pay(order):
    attempt = 0
    while attempt < 3:
        try:
            bank.charge(order, key="pay-%s" % order)
        except Exception:
            time.sleep(backoff(attempt))
            attempt += 1
        else:
            return True
    return False
