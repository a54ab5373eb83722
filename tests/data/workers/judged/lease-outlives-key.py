# Exit 1: After a crash, the retry comes when the bank has forgotten the key.
import bank
import redis

r = redis.from_url("redis://localhost?socket_timeout=2")


def pay(order):
    if not r.set(order, "busy", nx=True, ex=2 * 86400):
        return False
    bank.charge(order, key=f"order-{order}")
