# Exit 0: the property gives a stable key and the marker follows success
import redis
import requests

r = redis.Redis()


def post_charge(order, key):
    return requests.post(
        "http://bank/charges",
        json={"order": order},
        headers={"Idempotency-Key": key},
        timeout=3,
    )


class Payment:
    def __init__(self, order):
        self.order = order

    @property
    def key(self):
        return "payment:{order}:full".format(order=self.order)

    @property
    def settled(self):
        return r.get(self.key) is not None

    def settle(self):
        post_charge(self.order, self.key).raise_for_status()
        r.set(self.key, "settled", ex=600)


def pay(order):
    payment = Payment(order)
    if not payment.settled:
        payment.settle()
