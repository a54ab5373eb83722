# Exit 0: the list only feeds a dashboard, and the charge is keyed
import bank
import redis

RECENT_PAYMENTS = "dashboard:recent"
db = redis.Redis()


def pay(order):
    if bank.is_paid(order):
        return
    bank.charge(order, key="order-{}".format(order))
    db.lpush(RECENT_PAYMENTS, order)
