# Exit 1: one outage of the bank of 19 seconds uses up all three attempts, and the order is refused for ever.
import bank
import redis

client = redis.Redis()
MAX_ATTEMPTS = 3


def pay(order):
    for _ in range(3):
        if client.hincrby("attempts", order, 1) > MAX_ATTEMPTS:
            raise RuntimeError("too many attempts")
        try:
            bank.charge(order, key=f"order-{order}")
        except bank.Declined:
            return False
        except OSError:
            continue
        return True
    return False
