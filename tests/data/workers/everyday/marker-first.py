# Exit 1: a crash after the early marker makes an unpaid order look paid
import bank
import redis

r = redis.Redis()


def pay(order):
    if not r.set(f"seen:{order}", "1", nx=True, ex=86400):
        return True
    bank.charge(order, key=f"order-{order}")
    return True
