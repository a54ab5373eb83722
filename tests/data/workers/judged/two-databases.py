# Exit 0: Locks and markers are in different databases.
import bank
import redis

r = redis.Redis()
done = redis.Redis(db=1)


def pay(order):
    if not r.set(order, "busy", nx=True, ex=5):
        return False
    if not done.exists(order):
        bank.charge(order, key=f"order-{order}")
        done.set(order, 1)
