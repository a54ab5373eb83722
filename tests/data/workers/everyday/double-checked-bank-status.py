# Exit 0: the bank is asked before and under the lock, and the key covers a lost lock.
import bank
import redis

client = redis.Redis()


def pay(order):
    if bank.is_paid(order):
        return
    with client.lock(f"lock:{order}", timeout=15, blocking_timeout=2):
        if bank.is_paid(order):
            return
        bank.charge(order, key=f"order-{order}")
