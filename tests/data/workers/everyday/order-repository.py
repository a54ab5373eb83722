# Exit 0: the stored state becomes paid only after the keyed charge.
import bank
import redis


class OrderRepository:
    def __init__(self, client):
        self._client = client

    def is_paid(self, order):
        return self._client.get(f"order:{order}:state") == b"paid"

    def mark_paid(self, order):
        self._client.set(f"order:{order}:state", "paid")


orders = OrderRepository(redis.Redis())


def pay(order):
    if not orders.is_paid(order):
        bank.charge(order, key=f"order-{order}")
        orders.mark_paid(order)
