# Exit 0: the result is positive only after a keyed charge has been confirmed.
from dataclasses import dataclass

import bank
import redis


@dataclass
class Result:
    paid: bool
    reason: str = ""


class OrderRepository:
    def __init__(self):
        self.db = redis.Redis()

    def is_settled(self, order):
        return self.db.get(f"settled:{order}") is not None

    def mark_settled(self, order):
        self.db.set(f"settled:{order}", "yes")


def settle(orders, order):
    if orders.is_settled(order):
        return Result(True, "already settled")
    try:
        bank.charge(order, key=f"settle-{order}")
    except Exception as error:
        return Result(False, str(error))
    orders.mark_settled(order)
    return Result(True)


def pay(order):
    return settle(OrderRepository(), order).paid
