# Exit 0: the breaker closes by itself, never claims "paid", and the key is stable.
import bank
import redis

client = redis.Redis()
BREAKER = "breaker:bank"


def pay(order):
    if client.exists(BREAKER):
        return False
    try:
        bank.charge(order, key=f"order-{order}")
    except Exception:
        client.set(BREAKER, "open", ex=5)
        raise
    return True
