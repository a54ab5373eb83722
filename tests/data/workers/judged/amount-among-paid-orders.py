# Exit 2: after any other order, order 1999 counts as paid.
import bank
import redis

AMOUNT = 1999
r = redis.Redis(socket_timeout=2)


def pay(order):
    if r.sismember("settled", order):
        return
    bank.charge(order, key=f"order-{order}")
    record = (order, AMOUNT)
    r.sadd("settled", *record)
